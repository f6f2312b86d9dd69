/** kube-proxy's rounds for the inside view. The subject of each is a Service. */
import type { WatchChange } from "../../client/sync-round";
import type { RpcResult } from "../../kernel/exchange";
import { Round } from "../../kernel/round";
import type { Micros } from "../../kernel/time";
import type { ServicePortInfo } from "./service-ports";

/** One change of rules. */
export class RulesRound extends Round {
  change: WatchChange | undefined;
  before: readonly ServicePortInfo[] = [];
  ports: readonly ServicePortInfo[] = [];
}

/** One request through the rules. Its process wrote them, takes no part, and may be dead. */
export class RequestRound extends Round {
  port: ServicePortInfo | undefined;
  source = "";
  /** When it met the rule, and the address that this chose. */
  matchedAt: Micros | undefined;
  target: string | undefined;
  response: RpcResult | undefined;
}
