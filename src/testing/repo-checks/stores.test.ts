/** A zustand store is written only by the module that creates it, through named actions. */
import { parseSync } from "vite";
import { expect, it } from "vitest";
import { FILES, isNode, isProduct, placeOf, textOf, walk, type SyntaxNode } from "./source-files";

const FOREIGN = "writes a store of another module";
const LEAKED = "lets other modules write any field";

/** Casts, `!`, parentheses and `?.` do not change the value. */
const WRAPPER = /^(?:TS(?:As|Satisfies|NonNull)|Parenthesized|Chain)Expression$/;

const listOf = (value: unknown): SyntaxNode[] => [value].flat().filter(isNode);

function childOf(node: SyntaxNode | undefined, key: string): SyntaxNode | undefined {
  const [child] = listOf(node?.[key]);
  return child && WRAPPER.test(child.type) ? childOf(child, "expression") : child;
}

const nameOf = (node: SyntaxNode | undefined): unknown => (node?.type === "Identifier" ? node["name"] : null);

class Module {
  readonly nodes: SyntaxNode[] = [];
  readonly #parents = new Map<SyntaxNode, SyntaxNode>();

  constructor(file: string, source: string) {
    walk(parseSync(file, source).program, (node) => {
      this.nodes.push(node);
      for (const child of Object.values(node).flatMap(listOf)) this.#parents.set(child, node);
    });
  }

  parentOf(node: SyntaxNode | undefined): SyntaxNode | undefined {
    const parent = node && this.#parents.get(node);
    return parent && WRAPPER.test(parent.type) ? this.parentOf(parent) : parent;
  }

  ancestorsOf(node: SyntaxNode): SyntaxNode[] {
    const parent = this.parentOf(node);
    return parent ? [parent, ...this.ancestorsOf(parent)] : [];
  }

  /** The call whose callee is `node`. */
  callOf(node: SyntaxNode): SyntaxNode | undefined {
    const parent = this.parentOf(node);
    return childOf(parent, "callee") === node ? parent : undefined;
  }

  /** The reads of the variable that `binding` declares, including those of inner variables with its name. */
  usesOf(binding: SyntaxNode): SyntaxNode[] {
    const isScope = (node: SyntaxNode): boolean =>
      /Function|Program/.test(node.type) && node["id"] !== binding;
    const scope = this.ancestorsOf(binding).find(isScope);
    return this.nodes.filter((node) => {
      if (nameOf(node) !== nameOf(binding) || node.start === binding.start) return false;
      const parent = this.parentOf(node);
      const isLabel = !parent?.["computed"] && (parent?.["property"] === node || parent?.["key"] === node);
      return !isLabel && this.ancestorsOf(node).some((ancestor) => ancestor === scope);
    });
  }
}

/** The calls of zustand's `create` or `createStore` that receive the initializer. */
function creationsIn(module: Module): SyntaxNode[] {
  return module.nodes
    .filter((node) => String(childOf(node, "source")?.["value"]).startsWith("zustand"))
    .flatMap((node) => listOf(node["specifiers"]))
    .filter((specifier) => String(nameOf(childOf(specifier, "imported"))).startsWith("create"))
    .flatMap((specifier) => listOf(specifier["local"]).flatMap((local) => module.usesOf(local)))
    .flatMap((use) => module.callOf(use) ?? [])
    .map((call) => module.callOf(call) ?? call);
}

/** Finds a parameter that lets the caller choose the written fields: as the state, a spread or a computed key. */
function forwardedParameter(module: Module, call: SyntaxNode): SyntaxNode | undefined {
  const parameters = module.ancestorsOf(call).flatMap((node) => listOf(node["params"]));
  const parameterOf = (node: SyntaxNode | undefined): SyntaxNode | undefined =>
    parameters.find(
      (each) => nameOf(childOf(each, "left") ?? childOf(each, "argument") ?? each) === (nameOf(node) ?? ""),
    );
  const search = (node: SyntaxNode | undefined): SyntaxNode | undefined => {
    if (node?.type === "ArrowFunctionExpression") return search(childOf(node, "body"));
    if (node?.type === "SpreadElement") return search(childOf(node, "argument"));
    if (node?.type === "ObjectExpression") return listOf(node["properties"]).map(search).find(isNode);
    if (node?.type !== "Property") return parameterOf(node);
    // A store that is a table may be keyed by a string, but not by the name of a field.
    const key = node["computed"] ? parameterOf(childOf(node, "key")) : undefined;
    return /"keyof"|"TSLiteralType"/.test(JSON.stringify(key ?? "")) ? key : undefined;
  };
  return search(childOf(call, "arguments"));
}

/** The places at which a setter, or a function that forwards to one, is exported or passed on. */
function leaksOf(module: Module, setter: SyntaxNode): SyntaxNode[] {
  const call = module.callOf(setter);
  if (call) {
    const forwarder = module.parentOf(forwardedParameter(module, call));
    return forwarder ? leaksOf(module, forwarder) : [];
  }
  const declaration = setter.type === "FunctionDeclaration" ? setter : module.parentOf(setter);
  const isDeclared = declaration === setter || childOf(declaration, "init") === setter;
  return isDeclared ? leaksOfVariable(module, childOf(declaration, "id") ?? setter) : [setter];
}

function leaksOfVariable(module: Module, binding: SyntaxNode): SyntaxNode[] {
  const statement = module.ancestorsOf(binding).find(({ type }) => /Function|VariableDeclaration/.test(type));
  if (nameOf(binding) === null || module.parentOf(statement)?.type.startsWith("Export")) return [binding];
  return module.usesOf(binding).flatMap((use) => leaksOf(module, use));
}

function violationsIn(file: string, source: string): string[] {
  if (!/setState|zustand/.test(source)) return [];
  const module = new Module(file, source);
  const creations = creationsIn(module);
  const declaratorOf = (node: SyntaxNode): SyntaxNode | undefined =>
    module.ancestorsOf(node).find(({ type }) => type === "VariableDeclarator");
  const ownStores = new Set(creations.flatMap((call) => nameOf(childOf(declaratorOf(call), "id")) ?? []));

  const isOwn = (store: SyntaxNode | undefined): boolean => ownStores.has(nameOf(store) ?? "");
  // The initializer receives the setter as its first parameter.
  const leaks = creations
    .flatMap((call) => childOf(childOf(call, "arguments"), "params") ?? [])
    .flatMap((setter) => leaksOfVariable(module, setter));
  const foreign: SyntaxNode[] = [];
  for (const node of module.nodes) {
    const isString =
      node["value"] === "setState" ||
      (node.type === "TemplateLiteral" && source.startsWith("`setState`", node.start));
    if (!isString && nameOf(node) !== "setState") continue;
    const parent = module.parentOf(node);
    const pattern = module.parentOf(parent);
    if (parent && childOf(parent, "property") === node) {
      const store = childOf(parent, "object");
      if (isOwn(store)) leaks.push(...leaksOf(module, parent));
      // React's class components have a `setState` of their own.
      else if (store?.type !== "ThisExpression") foreign.push(node);
    } else if (pattern?.type === "ObjectPattern" && childOf(parent, "key") === node) {
      if (isOwn(childOf(module.parentOf(pattern), "init")))
        leaks.push(...leaksOfVariable(module, childOf(parent, "value") ?? node));
      else foreign.push(node);
      // A variable of that name may come from `useState`, but the string can only serve as a key.
    } else if (isString) foreign.push(node);
  }
  const report = (problem: string) => (node: SyntaxNode) => `${placeOf(file, source, node.start)} ${problem}`;
  return [...foreign.map(report(FOREIGN)), ...leaks.map(report(LEAKED))];
}

it("writes each store only in its own module, through named actions", () => {
  const files = FILES.filter(isProduct);
  expect(files).toContain("src/app/ui/core/scene/cluster-store.ts");
  expect(files.flatMap((file) => violationsIn(file, textOf(file)))).toEqual([]);
});

const HEADER = `import { create as make } from "zustand"; import { other } from "./other";
export const own = make<State>()(() => ({ a: 1 }));\n`;

it.each([
  ["other.setState({ a: 1 });", FOREIGN],
  ["(other as Store)?.setState({ a: 1 });", FOREIGN],
  ["const alias = other; alias.setState({ a: 1 });", FOREIGN],
  ["const set = other.setState;", FOREIGN],
  ["const { setState } = other;", FOREIGN],
  ['const { "setState": write } = other;', FOREIGN],
  ["const reset = ({ setState }: Store) => setState({ a: 1 });", FOREIGN],
  ["const reset = (store: Store) => store.setState({ a: 1 });", FOREIGN],
  ['other["setState"]({ a: 1 });', FOREIGN],
  ["other[`setState`]({ a: 1 });", FOREIGN],
  ['const key = "setState"; other[key]({ a: 1 });', FOREIGN],
  ["export const set = own.setState;", LEAKED],
  ["export const { setState } = own;", LEAKED],
  ["export default own.setState;", LEAKED],
  ["export const set = own.setState.bind(own);", LEAKED],
  ["const { setState: set } = own; export { set as write };", LEAKED],
  ["const set = own.setState; const write = set; export const actions = { write };", LEAKED],
  ["export const setter = () => own.setState;", LEAKED],
  ["listen(own.setState);", LEAKED],
  ["export const second = make((set) => ({ patch: set }));", LEAKED],
  ["export const patch = (partial: Partial<State>) => own.setState(partial);", LEAKED],
  ["export const patch = (...args: Args) => own.setState(...args);", LEAKED],
  [
    "const set = own.setState; export function patch(part = {}) { set((all) => ({ ...all, ...part })); }",
    LEAKED,
  ],
  [
    "function write(part: Part) { own.setState(part); } export const patch = (part: Part) => write(part);",
    LEAKED,
  ],
  ["export const put = (key: keyof State, value: number) => own.setState({ [key]: value });", LEAKED],
  ["export const second = make((set) => ({ patch: (part: Part) => set(part) }));", LEAKED],
])("rejects %s", (source, problem) => {
  expect(violationsIn("a.ts", HEADER + source)).toEqual([`a.ts:3 ${problem}`]);
});

it.each([
  "export const counted = (a: number) => own.setState({ a });",
  "const { setState: set } = own; export const reset = () => set({ a: new Map().set(1, 2).size });",
  "export const dispatch = (event: Event) => own.setState((state) => reduce(state, event), true);",
  "function write(part: Part) { own.setState(part); } export const reset = () => write({ a: 1 });",
  "export const drainStarted = (node: string) => own.setState((all) => ({ ...all, [node]: 1 }));",
  "const [state, setState] = useState(0); setState(other.getState().a);",
  "class Boundary extends Component { retry() { this.setState({ failed: false }); } }",
])("accepts %s", (source) => {
  expect(violationsIn("a.ts", HEADER + source)).toEqual([]);
});
