import { onMachine } from "../kit/database";
import type { Tool } from "../kit/shell";
import { redisCli } from "./images";

export const TOOLS: Readonly<Record<string, Tool>> = {
  "redis-cli": { run: onMachine(redisCli), needsMachine: true },
};
