import { onMachine } from "../kit/database";
import type { Tool } from "../kit/shell";
import { mysql } from "./mysql";
import { psql } from "./psql";

export const TOOLS: Readonly<Record<string, Tool>> = {
  mysql: { run: onMachine(mysql(false)), needsMachine: true },
  psql: { run: onMachine(psql), needsMachine: true },
};
