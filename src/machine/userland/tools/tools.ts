/** All Unix tools. Each machine and image has a subset. */
import { printing } from "../shell/printing";
import { sh } from "../shell/sh";
import type { ShellProgram } from "../shell/shell-io";
import { attributeTools } from "./attribute-tools";
import { diffTools } from "./diff";
import { dnsTools } from "./dns-tools";
import { ends } from "./ends";
import { fileTools } from "./file-tools";
import { grep } from "./grep";
import { networkTools } from "./network-tools";
import { numberTools } from "./numbers";
import { orderTools } from "./order";
import { packageTools } from "./apt";
import { sed } from "./sed";
import { systemTools } from "./system-tools";
import { textTools } from "./text-tools";
import { tree } from "./tree";

export const tools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["sh", sh],
  ["bash", sh],
  ["ash", sh],
  ...printing,
  ...fileTools,
  ...attributeTools,
  ...ends,
  ...textTools,
  ...orderTools,
  ...numberTools,
  ...systemTools,
  ...diffTools,
  ...networkTools,
  ...dnsTools,
  ...packageTools,
  ["sed", sed],
  ["tree", tree],
  ["grep", grep],
  ["egrep", grep],
  ["fgrep", grep],
]);
