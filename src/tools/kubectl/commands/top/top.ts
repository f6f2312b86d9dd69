/** `kubectl top`: shows the resource usage of nodes and pods (kubectl `pkg/cmd/top`). */
import type { Command } from "../../cli/command";
import { topNode } from "./node";
import { topPod } from "./pod";

export const top: Command = {
  name: "top",
  suggestFor: ["stats"],
  group: "cluster",
  summary: "Shows the CPU and memory usage of nodes or pods",
  usage: "top",
  helpToStderr: true,
  commands: [topNode, topPod],
};
