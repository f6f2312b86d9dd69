/**
 * Maps user input to served resources: `po`, `pods`, `pod`, `Pod`, `deploy.v1.apps`, `deployments.apps`, `all`
 * (client-go `restmapper`, apimachinery `meta/restmapper.go`).
 */
import type { Task } from "../../../machine/kernel/task";
import { fail } from "../cli/failure";
import { goQuote } from "../cli/quote";
import {
  groupVersion,
  withDiscoveryRetries,
  type Discovered,
  type Discovery,
  type ResourceInfo,
} from "./discovery";
import type { ProgramIo } from "../../../machine/userland/io";

export class Mapper {
  readonly #discovery: Discovery;
  readonly #io: ProgramIo;
  readonly #warned = new Set<string>();

  constructor(io: ProgramIo, discovery: Discovery) {
    this.#io = io;
    this.#discovery = discovery;
  }

  *discovered(): Task<Discovered> {
    return yield* withDiscoveryRetries(this.#io, () => this.#discovery.discovered());
  }

  /** Resolves a resource type argument. @throws Failure if the type is unknown */
  *resource(arg: string): Task<ResourceInfo> {
    yield* this.#warnOfAmbiguity(arg);
    const found = yield* this.#findAgain((all) => findByArgument(all, arg));
    if (found !== undefined) return found;
    throw fail(`the server doesn't have a resource type ${goQuote(parseGroupResource(arg).resource)}`);
  }

  /** Like `resource`, but returns undefined if the type is unknown. */
  *lookUp(arg: string): Task<ResourceInfo | undefined> {
    return yield* this.#findAgain((all) => findByArgument(all, arg));
  }

  /** Warns once that a short name used by several groups resolves to the first. */
  *#warnOfAmbiguity(name: string): Task {
    if (name.includes(".") || this.#warned.has(name)) return;
    const [first, ...others] = preferredResources(yield* this.discovered()).filter((r) =>
      r.shortNames.includes(name),
    );
    const rest = others.filter((r) => r.resource !== first?.resource || r.group !== first.group);
    if (rest.length === 0) return;
    this.#warned.add(name);
    for (const r of rest) {
      const full = r.group === "" ? r.resource : `${r.resource}.${r.group}`;
      this.#io.err(`Warning: short name ${goQuote(name)} could also match lower priority resource ${full}\n`);
    }
  }

  /** Maps an apiVersion and kind to a resource. @throws Failure if the kind is unknown */
  *forKind(apiVersion: string, kind: string): Task<ResourceInfo> {
    const found = yield* this.#findAgain((all) =>
      all.resources.find(
        (r) => groupVersion(r) === apiVersion && (r.kind === kind || r.kind.toLowerCase() === kind),
      ),
    );
    // A lowercase kind also matches, and keeps its spelling for the server to validate.
    if (found !== undefined) return found.kind === kind ? found : { ...found, kind };
    throw fail(`no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}`);
  }

  /** Expands a category such as `all` to `resource.group` names. Returns undefined if it is not a category. */
  *category(name: string): Task<readonly string[] | undefined> {
    const all = yield* this.discovered();
    const members = preferredResources(all).filter((r) => r.categories.includes(name));
    if (members.length === 0) return undefined;
    return members.map((r) => (r.group === "" ? r.resource : `${r.resource}.${r.group}`));
  }

  /** On a miss, refreshes a possibly stale discovery cache and retries once. */
  *#findAgain(find: (all: Discovered) => ResourceInfo | undefined): Task<ResourceInfo | undefined> {
    const found = find(yield* this.discovered());
    if (found !== undefined || this.#discovery.fresh) return found;
    this.#discovery.invalidate();
    return find(yield* this.discovered());
  }
}

/** Returns each resource in its most preferred version. */
export function preferredResources(all: Discovered): readonly ResourceInfo[] {
  return all.groups.flatMap(({ name, versions }) => {
    const seen = new Set<string>();
    return versions.flatMap((version) =>
      all.resources.filter((r) => {
        if (r.group !== name || r.version !== version || seen.has(r.resource)) return false;
        seen.add(r.resource);
        return true;
      }),
    );
  });
}

function parseGroupResource(arg: string): { resource: string; group: string } {
  const at = arg.indexOf(".");
  return at < 0 ? { resource: arg, group: "" } : { resource: arg.slice(0, at), group: arg.slice(at + 1) };
}

/** Parses `resource.version.group`. Returns undefined if there are fewer than two dots. */
function parseFull(arg: string): { resource: string; version: string; group: string } | undefined {
  const [resource, version, ...group] = arg.split(".");
  if (group.length === 0) return undefined;
  return { resource: resource as string, version: version as string, group: group.join(".") };
}

function findByArgument(all: Discovered, arg: string): ResourceInfo | undefined {
  const full = parseFull(arg);
  const { resource, group } = parseGroupResource(arg);
  return (
    (full && inVersion(all, findByName(all, full.resource, full.group), full.version)) ??
    findByName(all, resource, group) ??
    (full && inVersion(all, findByKind(all, full.resource, full.group), full.version)) ??
    findByKind(all, resource, group)
  );
}

function inVersion(all: Discovered, of: ResourceInfo | undefined, version: string): ResourceInfo | undefined {
  return (
    of &&
    all.resources.find((r) => r.group === of.group && r.resource === of.resource && r.version === version)
  );
}

/** Finds a resource by plural, singular or short name. `group` may be a prefix, or empty to match any group. */
function findByName(all: Discovered, typed: string, group: string): ResourceInfo | undefined {
  const name = typed.toLowerCase();
  const list = preferredResources(all);
  const named = (r: ResourceInfo): boolean =>
    r.resource === name || (r.singular || r.kind.toLowerCase()) === name;
  const short = (r: ResourceInfo): boolean => r.shortNames.includes(name);
  for (const is of [named, short]) {
    const candidates = list.filter(is);
    const found =
      group === ""
        ? candidates[0]
        : (candidates.find((r) => r.group === group) ?? candidates.find((r) => r.group.startsWith(group)));
    if (found !== undefined) return found;
  }
  return undefined;
}

function findByKind(all: Discovered, kind: string, group: string): ResourceInfo | undefined {
  return preferredResources(all).find((r) => r.kind === kind && r.group === group);
}
