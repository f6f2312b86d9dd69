/**
 * Parses the protobuf schema tables. `# core.v1` starts a package, and each message has one line:
 *
 * `ServicePort: name, protocol, port int, targetPort IntOrString~, nodePort int~, appProtocol`
 *
 * Fields are numbered from 1; `9=` continues from another number. The type follows the name and defaults to string;
 * `[]` marks a repeated field and `{…}` a map with string keys. The name `*` inlines a message's fields in JSON. Go
 * also encodes zero values, so the suffix `~` means that zero is unset, and `=` that an empty string is significant.
 */
import { CORE_MESSAGES } from "./messages-core";
import { MESSAGES } from "./messages";
import { RESOURCE_MESSAGES } from "./messages-resource";

/** Types that decode.ts reads directly, without a table entry. */
const PLAIN = [
  "string",
  "int",
  "bool",
  "bytes",
  "Time",
  "MicroTime",
  "Quantity",
  "IntOrString",
  "FieldsV1",
  "RawExtension",
  "ExtraValue",
] as const;
export type PlainType = (typeof PLAIN)[number];

export interface Field {
  /** The JSON name, or "" for an inlined message. */
  readonly name: string;
  /** A plain type, or the full name of a message. */
  readonly type: PlainType | MessageName;
  readonly form: "one" | "many" | "map";
  /** Whether a zero value (0, false, "") is kept or treated as unset. */
  readonly zero: "keep" | "drop";
}

/** For example `core.v1.Pod`. */
export type MessageName = `${string}.${string}`;

/** Fields of a message by number. */
export type Message = ReadonlyMap<number, Field>;

const LINE_OF_MESSAGE = /^(\w+):(.*)$/;
const FIELD = /^(?:(\d+)=)?(\*|\w+)(?: (\{?)([\w.]+)\}?(\[\])?)?([~=]?)$/;

let lines: ReadonlyMap<string, string> | undefined;
const cache = new Map<string, Message>();

/** Looks up a message by full name, such as `apps.v1.Deployment`. */
export function messageOf(name: string): Message | undefined {
  const known = cache.get(name);
  if (known !== undefined) return known;
  lines ??= new Map([CORE_MESSAGES, MESSAGES, RESOURCE_MESSAGES].flatMap((table) => [...linesOf(table)]));
  const line = lines.get(name);
  if (line === undefined) return undefined;
  const message = readMessage(name.slice(0, name.lastIndexOf(".")), line);
  cache.set(name, message);
  return message;
}

function linesOf(table: string): Map<string, string> {
  const found = new Map<string, string>();
  let group = "";
  // An indented line continues the previous one.
  for (const line of table.replaceAll("\n  ", " ").split("\n")) {
    if (line.startsWith("# ")) group = line.slice(2);
    const [, name, fields] = LINE_OF_MESSAGE.exec(line) ?? [];
    if (name !== undefined && fields !== undefined) found.set(`${group}.${name}`, fields.trim());
  }
  return found;
}

function readMessage(group: string, line: string): Message {
  const message = new Map<number, Field>();
  let next = 1;
  for (const text of line === "" ? [] : line.split(", ")) {
    const match = FIELD.exec(text);
    if (match === null) throw new Error(`not a field: ${text}`);
    const [, number, name = "", map, type = "string", many, mark] = match;
    next = number === undefined ? next : Number(number);
    const isText = type === "string" && !map && !many;
    message.set(next++, {
      name: name === "*" ? "" : name,
      type: isPlain(type) ? type : ((type.includes(".") ? type : `${group}.${type}`) as MessageName),
      form: map ? "map" : many ? "many" : "one",
      zero: mark === "~" || (isText && mark !== "=") ? "drop" : "keep",
    });
  }
  return message;
}

export function isPlain(type: string): type is PlainType {
  return (PLAIN as readonly string[]).includes(type);
}
