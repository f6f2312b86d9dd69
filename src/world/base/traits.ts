import type { Traits } from "../kit/runtime";

const GVISOR = ["Starting gVisor...", "Creating process schedule...", "Setting up VFS...", "Ready!"];

export const TRAITS: Traits = {
  packaged: { stress: "polinux/stress", "stress-ng": "polinux/stress", nginx: "nginx", service: "nginx" },
  guestKernels: { runsc: { release: "4.4.0", log: GVISOR } },
};
