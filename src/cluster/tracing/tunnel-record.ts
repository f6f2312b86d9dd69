import { LOCALHOST } from "../../machine/kernel/bind-address";
import type { Connection } from "../../machine/kernel/connection";
import type { Process } from "../../machine/kernel/process";
import { HopList } from "./hop-list";
import type { CallPath, CallRecord, SpanRecord } from "./span-record";

/** The senders of a port-forward frame, in order. */
const COMPONENTS = ["kubectl", "kube-apiserver", "kubelet"] as const;

/** A connection through `kubectl port-forward`. */
export class TunnelRecord implements CallRecord {
  /** The container runtime connects to the pod in this span. */
  readonly span: SpanRecord;
  readonly #list: HopList;
  readonly #port: number;
  #lastLeg: Connection | undefined;

  constructor(parent: SpanRecord, client: Process, port: number) {
    this.span = parent.child(client);
    this.#list = new HopList(parent, LOCALHOST, `${LOCALHOST}:${port}`);
    this.span.clientPort = this.#list.clientPort;
    this.#port = port;
  }

  onRelay(connection: Connection): void {
    const component = COMPONENTS[this.#list.hops.length];
    if (component === undefined) return;
    const { client } = connection;
    this.#lastLeg = connection;
    if (component !== "kubelet")
      this.#list.add(client.host, { kind: "tunnel", component }, connection, client.ip);
    else
      this.#list.add(
        client.host,
        { kind: "tunnel", component },
        { ip: LOCALHOST, port: this.#port },
        LOCALHOST,
      );
  }

  path(): CallPath {
    if (this.span.isEmpty) this.#list.addBrokenLink(this.#lastLeg?.route ?? []);
    const { hops, failure } = this.span.path();
    return { hops: [...this.#list.hops, ...hops], failure: failure ?? this.#list.failure };
  }
}
