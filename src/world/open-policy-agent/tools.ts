import { GITHUB, type Release } from "../kit/releases";
import type { Tool } from "../kit/shell";
import { downloadedOpa } from "./command";

const OPA = "(?<name>opa)_linux_(?:amd|arm)64(?:_static)?$";

export const TOOLS: Readonly<Record<string, Tool>> = {
  opa: { run: downloadedOpa },
  opa_linux_amd64: { run: downloadedOpa },
  opa_linux_amd64_static: { run: downloadedOpa },
};

export const RELEASES: readonly Release[] = [
  { address: new RegExp(`${GITHUB}${OPA}`) },
  {
    host: "openpolicyagent.org",
    address: new RegExp(String.raw`^openpolicyagent\.org/downloads/(?:latest|(?<version>v[\d.]+))/${OPA}`),
  },
];
