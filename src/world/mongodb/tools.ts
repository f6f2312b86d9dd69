import { onMachine } from "../kit/database";
import type { Tool } from "../kit/shell";
import { mongosh } from "./mongosh";

export const TOOLS: Readonly<Record<string, Tool>> = {
  mongosh: { run: onMachine(mongosh(false)), needsMachine: true },
};
