/** The gates of a request, each with its outcome and caption. */
import type { GateView, RequestView } from "../../../scene/inside/apiserver-types";
import { insideWords } from "../../i18n/inside";
import type { Spoken } from "../../i18n/tell";
import type { Station } from "../drawing";

export interface GateStation extends Station {
  readonly outcome: string;
}

const TERMS: readonly (readonly [GateView["id"], string])[] = [
  ["authentication", "authentication"],
  ["authorization", "authorization"],
  ["mutation", "defaults, mutating admission"],
  ["validation", "validation"],
  ["admission", "validating admission"],
  ["storage", "etcd"],
  ["watch", "watch"],
];

const NAMED = 4;

const few = (names: readonly string[]): string =>
  (names.length > NAMED
    ? [...names.slice(0, NAMED), insideWords().frame.more(names.length - NAMED)]
    : names
  ).join(", ");

type Told = readonly [outcome: string, said?: Spoken];

function storageOf({ storage, revision, items }: RequestView): Told {
  const words = insideWords().apiserver;
  const source = storage === "written" ? words.stored(revision) : words.sources[storage];
  return [items === undefined ? source : `${words.items(items)}, ${source}`, words.storage[storage]];
}

function passed(request: RequestView): Record<GateView["id"], Told> {
  const { sender, user, proof, grant, verb, resource, added, watchers, watcherCount } = request;
  const { said, ...words } = insideWords().apiserver;
  return {
    authentication: [
      sender === user ? words.known(user, proof) : words.actsAs(sender, user),
      said.authentication(user.replace(/^system:serviceaccount:[^:]*:/, "")),
    ],
    authorization: [
      grant ? words.grants[grant.by](grant.name) : words.yes,
      said.authorization(verb, resource),
    ],
    mutation: [words.added(few(added)), said.mutation(added.length)],
    validation: [words.yes, said.validation],
    admission: [words.yes, said.admission],
    storage: storageOf(request),
    watch: [few(watchers) || words.nobody, said.watch(watcherCount)],
  };
}

function toldAt({ id, state }: GateView, request: RequestView): Told {
  const { hindrance: why = "other", plugin, message } = request;
  const words = insideWords().apiserver;
  if (state === "done") return passed(request)[id];
  // The line above the gates names the object already.
  const reason = message.replace(/^\S+ (?:"[^"]*" )?is (?:forbidden|invalid): /, "");
  if (state === "failed") return [reason, why === "plugin" ? words.byPlugin(plugin) : words.refused[why]];
  if (state !== "waiting") return [state === "ahead" ? "" : words[state]];
  return [words.waiting, words.waits[why === "busy" || why === "webhook" || why === "etcd" ? why : "other"]];
}

export function stationsOf(request: RequestView | undefined): GateStation[] {
  const words = insideWords().apiserver;
  return TERMS.map(([id, term]) => {
    const gate = request?.gates.find((one) => one.id === id) ?? { id, state: "ahead" };
    const [outcome = "", said] = request ? toldAt(gate, request) : [];
    const heading =
      id === "storage" && request?.isRead
        ? { title: words.lookUp, term: "watch cache, etcd" }
        : { title: words.gates[id], term };
    return { id, ...heading, state: gate.state === "unneeded" ? "skipped" : gate.state, outcome, said };
  });
}
