/** Parses Compose files for `docker compose` and kompose. */
import { at, isRecord, listIn, quotedWords, resolvePath, textIn } from "../kit/shared";
import { programs, type ShellIo } from "../kit/shell";

const FILES = ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];
/** Later files extend these lists and all maps, and replace other values. */
const LISTS = new Set(["ports", "expose", "volumes", "networks", "depends_on"]);

type Fields = Readonly<Record<string, unknown>>;

export interface ComposeFile {
  /** The first file's path as specified, and its directory. */
  readonly first: string;
  readonly folder: string;
  readonly services: ReadonlyMap<string, Fields>;
  /** `name`, `networks`, `volumes` */
  readonly top: Fields;
}

export const plain = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value ?? undefined) ?? "");

/** Accepts a map or a list of `NAME=VALUE` entries. A bare name has an undefined value. */
export const pairsOf = (given: unknown): readonly (readonly [string, string | undefined])[] =>
  isRecord(given)
    ? Object.entries(given).map(([key, value]) => [key, value === null ? undefined : plain(value)])
    : listIn(given)
        .map(plain)
        .map((one) => [one.replace(/=.*$/s, ""), /=(.*)$/s.exec(one)?.[1]]);

export const wordsOf = (given: unknown): readonly string[] =>
  typeof given === "string" ? quotedWords(given) : listIn(given).map(plain);

export const portTexts = (service: unknown, fields = ["ports", "expose"]): readonly string[] =>
  fields
    .flatMap((field) => listIn(at(service, field)))
    .map((one) => (isRecord(one) ? `${plain(one["published"])}:${plain(one["target"])}` : plain(one)));

/** Parses `8080:80/tcp`, `80` or `8000-8001:80-81`. Returns no ports for other input. */
export function portsOf(
  text: string,
): readonly { outer: number | undefined; target: number; protocol: string }[] {
  const [, outer, first, last = first, protocol = "tcp"] =
    /(?:^|:)(?:(\d+)(?:-\d+)?:)?(\d+)(?:-(\d+))?(?:\/(\w+))?$/.exec(text) ?? [];
  const length = Number(last) <= 65_535 ? Number(last) - Number(first) + 1 : 0;
  return Array.from({ length }, (_, i) => ({
    outer: outer === undefined ? undefined : Number(outer) + i,
    target: Number(first) + i,
    protocol: protocol.toUpperCase(),
  }));
}

/** A volume without a source is anonymous. */
export const mountsOf = (service: unknown): readonly { source: string; target: string; mode: string }[] =>
  listIn(at(service, "volumes")).map((one) => {
    const [source = "", target, mode = "rw"] = isRecord(one)
      ? [textIn(one, "source"), textIn(one, "target"), one["read_only"] === true ? "ro" : "rw"]
      : plain(one).split(":");
    return target === undefined ? { source: "", target: source, mode } : { source, target, mode };
  });

/** Interpolates `$NAME`, `${NAME:-default}` and `${NAME:?error}`, and resolves `<<` merge keys. */
function filled(value: unknown, lookUp: (name: string) => string | undefined, missing: string[]): unknown {
  if (Array.isArray(value)) return value.map((one) => filled(one, lookUp, missing));
  if (isRecord(value)) {
    const { "<<": shared, ...own } = value;
    const fields = [...[shared].flat().filter(isRecord).toReversed(), own].flatMap((one) =>
      Object.entries(one),
    );
    return Object.fromEntries(fields.map(([key, one]) => [key, filled(one, lookUp, missing)]));
  }
  if (typeof value !== "string") return value;
  const fill = (all: string, bare = "", name = bare, colon = "", sign = "", other = ""): string => {
    if (all === "$$") return "$";
    const found = lookUp(name);
    const isSet = found !== undefined && (colon === "" || found !== "");
    if (sign === "?" && !isSet) missing.push(`required variable ${name} is missing a value: ${other}`);
    return isSet === (sign === "+") ? plain(filled(other, lookUp, missing)) : (found ?? "");
  };
  return value.replaceAll(/\$(?:\$|([a-z_]\w*)|\{(\w+)(?:(:?)([-+?])((?:\$\{[^{}]*\}|[^}])*))?\})/gi, fill);
}

function merged(old: Fields | undefined, more: Fields): Fields {
  const all = { ...old };
  const both = (field: string): unknown[] => [old?.[field], more[field]];
  for (const [field, value] of Object.entries(more)) {
    const was = all[field];
    if (isRecord(was) && isRecord(value)) all[field] = merged(was, value);
    else if (LISTS.has(field) && Array.isArray(value))
      all[field] = [...new Set(both(field).flatMap((one) => listIn(one)))];
    else all[field] = value ?? was ?? null;
  }
  if ("environment" in all)
    all["environment"] = Object.fromEntries(
      both("environment").flatMap((one) => pairsOf(one).map(([name, value]) => [name, value ?? null])),
    );
  return all;
}

/**
 * @param named the files to read; empty for the defaults
 * @returns undefined if there is no file, or an error message
 */
export function readCompose(io: ShellIo, named: readonly string[]): ComposeFile | string | undefined {
  const read = (file: string): string | undefined => io.files.read(resolvePath(io.cwd, file));
  const usual = (names: readonly string[]): string[] =>
    names.filter((one) => read(one) !== undefined).slice(0, 1);
  const overrides = FILES.map((one) => one.replace(".", ".override."));
  const files = named.length > 0 ? named : [...usual(FILES), ...usual(overrides)];
  const [first] = files;
  if (first === undefined) return undefined;
  const folder = resolvePath(io.cwd, `${first}/..`);
  const kept = new Map(pairsOf(read(`${folder}/.env`)?.split("\n")));
  const lookUp = (name: string): string | undefined =>
    io.env.get(name) ?? kept.get(name)?.replace(/^(["'])(.*)\1$/, "$2");
  const services = new Map<string, Fields>();
  let top: Fields = {};
  for (const file of files) {
    const text = read(file);
    if (text === undefined) return `open ${file}: no such file or directory`;
    const found = programs.get().yaml.read(text);
    if (!found.ok) return found.error;
    const missing: string[] = [];
    const whole = filled(found.value, lookUp, missing);
    if (missing.length > 0) return missing.join("\n");
    const own = at(whole, "services");
    for (const [name, service] of Object.entries(isRecord(own) ? own : {}))
      if (isRecord(service)) services.set(name, merged(services.get(name), service));
      else if (!services.has(name)) return `services.${name} must be a mapping`;
    if (isRecord(whole)) top = merged(top, { ...whole, services: null });
  }
  const odd = [...services.values()]
    .flatMap((one) => portTexts(one))
    .find((text) => portsOf(text).length === 0);
  return odd === undefined ? { first, folder, services, top } : `invalid port: ${odd}`;
}
