/** Validates request bodies: any client that reaches the cloud API can send arbitrary data. */
type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === "string";
const isNumber: Check = (value) => typeof value === "number";
const isPort: Check = (value) => Number.isInteger(value) && Number(value) > 0 && Number(value) < 65_536;
const isBlock: Check = (value) => isText(value) && /^(?:\d{1,3}\.){3}0\/24$/.test(String(value));
const isListOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const isOptional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);

const ATTACHMENT = { disk: isText, machine: isText };
const NEEDED: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
  "POST routes": { cidr: isBlock, machine: isText },
  "PUT load-balancers": {
    service: isText,
    ports: isListOf((port) => checkFields(port, { port: isPort, nodePort: isPort }) === undefined),
    machines: isListOf(isText),
    healthCheckPort: isOptional(isPort),
    sourceRanges: isOptional(isListOf(isText)),
  },
  "PUT disks": { gib: isNumber, zone: isText },
  "PATCH disks": { gib: isNumber },
  "POST attachments": ATTACHMENT,
  "DELETE attachments": ATTACHMENT,
};

/** Returns the first missing or invalid field. */
function checkFields(value: unknown, needed: Readonly<Record<string, Check>>): string | undefined {
  const fields = (typeof value === "object" && value !== null ? value : {}) as Readonly<
    Record<string, unknown>
  >;
  return Object.keys(needed).find((name) => needed[name]?.(fields[name]) !== true);
}

/** Returns the validation error, if any, for a request such as `PUT disks`. */
export function cloudRequestError(what: string, body: unknown): string | undefined {
  const wrong = checkFields(body, NEEDED[what] ?? {});
  return wrong === undefined ? undefined : `${what}: ${wrong} is missing or wrong`;
}
