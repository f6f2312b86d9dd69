/** English messages for a machine, and for the map on a phone. */

export const phoneMap = {
  machine: { drained: "drained", uncordon: "Uncordon" },
  phone: {
    pullPlug: "Power off",
  },
};
