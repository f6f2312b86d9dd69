/** English messages for "Save and share". */

export const sharing = {
  title: "Save and share",
  sendFile: "To share it, send the file.",
  needsHost: "A link to this session needs a hosted copy.",
  ownLink: "A link for yourself",
  onlyHere: "It opens on this computer only.",
  mayDiffer:
    "This session comes from another version of Kubarium. Pods may run on other nodes here, " +
    "so the results may differ.",
  stay: "Keep the previous cluster",
};
