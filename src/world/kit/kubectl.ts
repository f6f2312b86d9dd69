/** Re-exports from the core: parts of kubectl and jq. They are large, so only tools import them, not images. */
export { logRender } from "../../tools/kubectl/chart-log";
export type { Command, Flag } from "../../tools/kubectl/cli/command";
export { bare, fail, Failure } from "../../tools/kubectl/cli/failure";
export { flagList } from "../../tools/kubectl/cli/help";
export { commandPath, parseCommandLine, subcommand } from "../../tools/kubectl/cli/parse";
export { goQuote } from "../../tools/kubectl/cli/quote";
export { relayLocalSession } from "../../tools/kubectl/commands/local-session";
export { rolledOutKind } from "../../tools/kubectl/commands/rollout/common";
export { rolloutState, type Rolling } from "../../tools/kubectl/commands/rollout/states";
export { waitForObject } from "../../tools/kubectl/commands/waiting";
export { resolvePath } from "../../tools/kubectl/config/paths";
export { Context } from "../../tools/kubectl/context";
export { GLOBAL_FLAGS } from "../../tools/kubectl/global-flags";
export { outputOf } from "../../tools/kubectl/subprocess";
export { compactJson, indentedJson, rawJson, sortedKeys } from "../../tools/kubectl/print/json";
export { nothingSpent, runTemplate, shareSpent } from "../../tools/kubectl/print/template/execute";
export { finite, finiteText, whyEndless } from "../../tools/kubectl/print/template/finite";
export { FUNCTIONS, isTrue, type Fn } from "../../tools/kubectl/print/template/functions";
export type { Reads, TemplateObserver } from "../../tools/kubectl/print/template/observer";
export {
  isEmptyTemplate,
  parseTemplates,
  TemplateError,
  TemplateLimitError,
  type Template,
  type TemplateNode,
  type TemplatePlace,
} from "../../tools/kubectl/print/template/parse";
export { printf } from "../../tools/kubectl/print/template/printf";
export { tokenize } from "../../tools/kubectl/print/template/tokens";
export {
  goInt,
  integerOf,
  narrowed,
  typeName,
  type ParameterType,
  type Signature,
} from "../../tools/kubectl/print/template/signature";
export { styledYaml, toYaml } from "../../tools/kubectl/print/yaml";
export { itemsOf } from "../../tools/kubectl/resource/builder";
export { pathOf, type AnyObject, type Info } from "../../tools/kubectl/resource/info";
export { groupVersion } from "../../tools/kubectl/rest/discovery";
export { jq } from "../../machine/userland/tools/jq/jq";
