/** Re-exports from the core: files, the shell and its tools. */
export { parseScript } from "../../sim/shell/parser";
export type { Word } from "../../sim/shell/script";
export { commandsOf } from "../../sim/shell/walk";
export type { SiteResponse, Sites } from "../../sim/sites/sites";
export { labourOf } from "../../sim/userland/process/busy";
export { CAPABILITIES } from "../../sim/userland/process/capabilities";
export { inColumns, paddedCells } from "../../sim/userland/text/columns";
export { dateText, unixTime } from "../../sim/userland/text/dates";
export { CONNECT_TIMEOUT, dialTcp, ECHO_PORT } from "../../sim/userland/network/dial";
export { diskFiles } from "../../sim/userland/filesystem/disk-files";
export { download } from "../../sim/userland/network/download";
export { FileError, nameOf, type Files, type Folders } from "../../sim/userland/filesystem/files";
export { credentials, fetchUrl, parseUrl, type HttpFailure } from "../../sim/userland/network/http";
export type { ProgramIo } from "../../sim/userland/io";
export { filled } from "../../sim/userland/shell/pipe";
export { quotedForShell } from "../../sim/userland/shell/printing";
export { programs } from "../../sim/userland/programs";
export { RAW_TEXT, rawTextOf } from "../../sim/userland/network/raw-text";
export {
  candidates,
  namesOfMachine,
  queryNameServers,
  resolve,
  type Names,
} from "../../sim/userland/network/resolver";
export type { ShellIo, ShellProgram } from "../../sim/userland/shell/shell-io";
export type { Child } from "../../sim/userland/process/signals";
export { below } from "../../sim/userland/tools/folders";
export { reportToolError, readNamed } from "../../sim/userland/tools/inputs";
export { options, type OptionRules, type Options } from "../../sim/userland/tools/options";
export { toolsIn } from "../../sim/userland/tools/packages";
export type { InstalledUnit, Tool } from "../../sim/world";
