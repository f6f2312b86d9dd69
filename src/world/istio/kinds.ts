/** Istio's kinds: the supported fields, and messages for unsupported ones. */
import { addressBits, parseCidr, parseGoDuration, type ApiObject } from "../kit/api";
import { at, compileExpression, ExpressionError, isRecord, own, recordsIn } from "../kit/shared";

/** A `PLAIN` type, an enum such as `A|B|C`, a list, or an object in which `*` matches any key. */
type Shape = string | readonly [Shape] | { readonly [field: string]: Shape };

type Of<S> = S extends string
  ? S extends "whole number" | "percentage"
    ? number
    : S extends "flag"
      ? boolean
      : string
  : S extends readonly [infer Item]
    ? readonly Of<Item>[]
    : S extends { "*": infer Value }
      ? Readonly<Record<string, Of<Value>>>
      : { readonly [Field in keyof S]?: Of<S[Field]> };

const TEXTS = ["text"] as const;
const BLOCKS = ["block of addresses"] as const;
const LABELS = { "*": "text" } as const;
const TEXT = { exact: "text", prefix: "text", regex: "regular expression" } as const;
const PART = { value: "percentage" } as const;
const CHANGE = { set: LABELS, add: LABELS, remove: TEXTS } as const;
const MTLS = { mode: "UNSET|DISABLE|PERMISSIVE|STRICT" } as const;
const POLICY = {
  loadBalancer: { simple: "ROUND_ROBIN|LEAST_REQUEST|LEAST_CONN|RANDOM" },
  tls: { mode: "DISABLE|ISTIO_MUTUAL" },
} as const;

const MATCH = {
  name: "text",
  uri: TEXT,
  authority: TEXT,
  method: { exact: "text" },
  headers: { "*": TEXT },
  queryParams: { "*": TEXT },
  ignoreUriCase: "flag",
  port: "whole number",
  sourceLabels: LABELS,
  sourceNamespace: "text",
  gateways: TEXTS,
} as const;

const HTTP = {
  name: "text",
  match: [MATCH],
  route: [
    {
      destination: { host: "text", subset: "text", port: { number: "whole number" } },
      weight: "whole number",
    },
  ],
  redirect: { uri: "text", authority: "text", scheme: "text", redirectCode: "whole number" },
  rewrite: { uri: "text", authority: "text" },
  headers: { request: CHANGE, response: CHANGE },
  timeout: "duration",
  retries: { attempts: "whole number", perTryTimeout: "duration", retryOn: "text" },
  fault: {
    delay: { fixedDelay: "duration", percentage: PART, percent: "whole number" },
    abort: { httpStatus: "whole number", percentage: PART },
  },
} as const;

const SOURCE = {
  principals: TEXTS,
  notPrincipals: TEXTS,
  namespaces: TEXTS,
  notNamespaces: TEXTS,
  serviceAccounts: TEXTS,
  notServiceAccounts: TEXTS,
  ipBlocks: BLOCKS,
  notIpBlocks: BLOCKS,
} as const;

const OPERATION = {
  hosts: TEXTS,
  notHosts: TEXTS,
  ports: TEXTS,
  notPorts: TEXTS,
  methods: TEXTS,
  notMethods: TEXTS,
  paths: TEXTS,
  notPaths: TEXTS,
} as const;

const SHAPES = {
  VirtualService: { hosts: TEXTS, gateways: TEXTS, http: [HTTP] },
  DestinationRule: {
    host: "text",
    trafficPolicy: POLICY,
    subsets: [{ name: "text", labels: LABELS, trafficPolicy: POLICY }],
  },
  Gateway: {
    selector: LABELS,
    servers: [
      {
        name: "text",
        port: { number: "whole number", name: "text", protocol: "HTTP|HTTPS|HTTP2|GRPC|http|https" },
        hosts: TEXTS,
        tls: { mode: "SIMPLE", credentialName: "text", httpsRedirect: "flag" },
      },
    ],
  },
  PeerAuthentication: { selector: { matchLabels: LABELS }, mtls: MTLS, portLevelMtls: { "*": MTLS } },
  AuthorizationPolicy: {
    selector: { matchLabels: LABELS },
    action: "ALLOW|DENY|AUDIT",
    rules: [
      {
        from: [{ source: SOURCE }],
        to: [{ operation: OPERATION }],
        when: [{ key: "text", values: TEXTS, notValues: TEXTS }],
      },
    ],
  },
} as const satisfies Record<string, Shape>;

export type Kind = keyof typeof SHAPES;
export type Spec<K extends Kind> = Of<(typeof SHAPES)[K]>;
export type HttpRule = Of<typeof HTTP>;
export type Match = Of<typeof MATCH>;
export type TextMatch = Of<typeof TEXT>;

/** A parsed Istio configuration object. */
export interface Config<K extends Kind> {
  readonly name: string;
  readonly namespace: string;
  readonly spec: Spec<K>;
}

/** An object's validation errors and ignored fields. */
export interface Remarks {
  readonly problems: string[];
  readonly unheeded: string[];
}

/** Supported AuthorizationPolicy condition keys. */
const KEY = /^(?:request\.headers\[[^\]]+\]|source\.(?:ip|namespace|principal)|destination\.port)$/;

function isExpression(source: string): boolean {
  try {
    compileExpression(source);
    return true;
  } catch (e) {
    if (!(e instanceof ExpressionError)) throw e;
    return false;
  }
}

const isUpTo = (most: number, value: unknown): boolean =>
  typeof value === "number" && value >= 0 && value <= most;
const textThat =
  (fits: (text: string) => boolean) =>
  (value: unknown): boolean =>
    typeof value === "string" && fits(value);

const PLAIN: Readonly<Record<string, (value: unknown) => boolean>> = {
  text: textThat(() => true),
  flag: (value) => typeof value === "boolean",
  "whole number": (value) => Number.isInteger(value) && isUpTo(0x7f_ff_ff_ff, value),
  percentage: (value) => isUpTo(100, value),
  duration: textThat((text) => (parseGoDuration(text) ?? -1) >= 0),
  "regular expression": textThat(isExpression),
  "block of addresses": textThat((text) => (parseCidr(text) ?? addressBits(text)) !== undefined),
};

/** True for unsupported condition keys and templated paths. */
const isBeyond = (path: string, text: string): boolean =>
  path.endsWith("].key") ? !KEY.test(text) : /paths\[\d+\]$/i.test(path) && text.includes("{*");

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

/** Prunes a value to its shape, recording errors and ignored fields. */
function fitted(value: unknown, shape: Shape, path: string, remarks: Remarks): unknown {
  const wrong = (wanted: string): undefined => void remarks.problems.push(`${path} must be ${wanted}`);
  if (typeof shape === "string") {
    if (isBeyond(path, String(value))) remarks.unheeded.push(`${path} ${String(value)}`);
    if (own(PLAIN, shape)?.(value) ?? shape.split("|").some((one) => one === value)) return value;
    return wrong(
      /[A-Z]/.test(shape) ? `one of those that are simulated: ${shape.replaceAll("|", ", ")}` : `a ${shape}`,
    );
  }
  if (isList(shape))
    return Array.isArray(value)
      ? value.map((one, i) => fitted(one, shape[0], `${path}[${i}]`, remarks))
      : wrong("a list");
  if (!isRecord(value)) return wrong("an object");
  const fields = Object.entries(value).flatMap(([name, one]) => {
    const known = own(shape, name) ?? shape["*"];
    if (one === null) return [];
    if (known === undefined) remarks.unheeded.push(`${path}.${name}`);
    return known === undefined ? [] : [[name, fitted(one, known, `${path}.${name}`, remarks)] as const];
  });
  return Object.fromEntries(fields);
}

export const isKind = (kind: string): kind is Kind => Object.hasOwn(SHAPES, kind);

/** Parses an object. An unsupported field in a condition is an error, because ignoring it would change the meaning. */
export function read<K extends Kind>(kind: K, object: ApiObject): Config<K> & Remarks {
  const remarks: Remarks = { problems: [], unheeded: [] };
  const given = "spec" in object ? object.spec : undefined;
  // The value has this shape unless an error was recorded.
  const spec = fitted(given ?? {}, SHAPES[kind], "spec", remarks) as Spec<K>;
  const isGuard = kind === "PeerAuthentication" || kind === "AuthorizationPolicy";
  for (const path of remarks.unheeded)
    if (isGuard || path.includes(".match[")) remarks.problems.push(`${path} is unknown, or not simulated`);
  for (const { route } of recordsIn(at(spec, "http")))
    if (recordsIn(route).length > 1 && recordsIn(route).every(({ weight = 0 }) => weight === 0))
      remarks.problems.push("total destination weight = 0");
  const { name = "", namespace = "" } = object.metadata;
  return { name, namespace, spec, ...remarks };
}
