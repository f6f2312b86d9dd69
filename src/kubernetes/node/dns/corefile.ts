/** The default Corefile and its parser (`caddyfile/parse.go`, `core/dnsserver/zdirectives.go`). */
import { err, ok, type Result } from "../../../shared/result";

/** kubeadm's default Corefile (cmd/kubeadm/app/phases/addons/dns/manifests.go). */
export const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  /** The tokenized lines of its block. */
  readonly lines: readonly (readonly string[])[];
}

export interface ServerBlock {
  /** Without the trailing dot. "" is the root zone. */
  readonly zones: readonly string[];
  /** Directives by name, in source order. */
  readonly directives: ReadonlyMap<string, readonly Directive[]>;
}

const PLUGINS: ReadonlySet<string> = new Set(
  (
    "root metadata geoip cancel tls quic timeouts multisocket reload nsid bufsize bind debug trace ready " +
    "health pprof prometheus errors log dnstap local dns64 any chaos loadbalance tsig cache rewrite " +
    "header dnssec autopath minimal template transfer hosts route53 azure clouddns k8s_external " +
    "kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad"
  ).split(" "),
);

/** Parses a Corefile into server blocks, or returns CoreDNS's error message. */
export function parseCorefile(text: string, file: string): Result<readonly ServerBlock[], string> {
  const lines = text.split("\n").map(wordsOf);
  const blocks: ServerBlock[] = [];
  let at = 0;
  const fault = (why: string): Result<never, string> => err(`${file}:${at} - Error during parsing: ${why}`);
  /** The next non-empty line; undefined at the end. */
  const next = (): readonly string[] | undefined => {
    while (at < lines.length) {
      const words = lines[at++] as readonly string[];
      if (words.length > 0) return words;
    }
    return undefined;
  };
  for (let head = next(); head !== undefined; head = next()) {
    if (head.at(-1) !== "{") return fault(`Unexpected token '${head[0]}', expecting '{'`);
    const directives = new Map<string, Directive[]>();
    for (;;) {
      const words = next();
      if (words === undefined) return fault("Unexpected EOF");
      if (words[0] === "}") break;
      const [name = "", ...rest] = words;
      if (!PLUGINS.has(name)) return fault(`Unknown directive '${name}'`);
      const inner: (readonly string[])[] = [];
      const opens = rest.at(-1) === "{";
      while (opens) {
        const line = next();
        if (line === undefined) return fault("Unexpected EOF");
        if (line[0] === "}") break;
        inner.push(line);
      }
      const directive = { name, args: opens ? rest.slice(0, -1) : rest, lines: inner };
      const others = directives.get(name);
      if (others === undefined) directives.set(name, [directive]);
      else others.push(directive);
    }
    blocks.push({ zones: head.slice(0, -1).map(zoneOf), directives });
  }
  return ok(blocks);
}

/** Normalizes a zone: `.:53` becomes "" (the root), and `Example.org.` becomes `example.org`. */
export function zoneOf(text: string): string {
  return text
    .replace(/^dns:\/\//, "")
    .replace(/,$/, "")
    .replace(/:\d+$/, "")
    .replace(/\.$/, "")
    .toLowerCase();
}

export function isWithin(name: string, zone: string): boolean {
  return zone === "" || name === zone || name.endsWith(`.${zone}`);
}

/** Tokenizes a line. A token starting with `#` begins a comment. */
function wordsOf(line: string): readonly string[] {
  const words = line.match(/"[^"]*"|\S+/g) ?? [];
  const comment = words.findIndex((word) => word.startsWith("#"));
  return (comment < 0 ? words : words.slice(0, comment)).map((word) => word.replace(/^"(.*)"$/, "$1"));
}
