/** Converts facts from the trace into captions. */
import { displayName } from "../../shared/kubernetes/namespaced-name";
import { targetId } from "./target-id";
import { isMouseSession, LESSON_SESSION } from "../../shared/contracts/shell-sessions";
import { firstPart } from "../../shared/text/path";
import type { Command, HttpRequestSpec } from "../../cluster/commands";
import type { Fact } from "../../machine/kernel/trace";
import { customCaption } from "../captions/custom-caption";
import { objectCaption } from "../captions/object-caption";
import { makeSentence, type Sentence } from "../captions/sentence";
import { shortPodName } from "../pod-name";
import { requestAction } from "./request-action";
import { hideSecretsInCommandLine } from "../../shared/secrets/in-command-line";
import { hideSecretsInText } from "../../shared/secrets/in-text";
import type { CaptionView } from "../model/captions";
import { masterStepSentence } from "./master-captions";

/** Returns the caption for a fact, or undefined if it needs none. */
export function captionOf(fact: Fact): CaptionView | undefined {
  return withOrigin(fact, sentenceOf(fact));
}

/** Gives a sentence the ID, time and cause of a fact. */
export function withOrigin(
  { id, at, cause }: Pick<Fact, "id" | "at" | "cause">,
  sentence: Sentence | undefined,
): CaptionView | undefined {
  return sentence && ({ id, at, cause, ...sentence } as CaptionView);
}

function sentenceOf(fact: Fact): Sentence | undefined {
  const host = fact.subject;
  switch (fact.kind) {
    case "command":
      return withSubstitutes(fact.data);
    case "power-off":
      return makeSentence("power-lost", { host }, 2, [host]);
    case "power-on":
      return makeSentence("power-back", { host }, 2, [host]);
    case "process-exit":
      return processExit(fact);
    case "process-start":
      return processStart(fact);
    case "leader":
      return leader(fact);
    case "raft-leader": {
      const { term, votes, members } = fact.data;
      return makeSentence("etcd-leads", { host: fact.host, term, votes, members }, 2, [`${fact.host}/etcd`]);
    }
    case "backend": {
      const { healthy, left } = fact.data;
      const key = healthy ? "backend-back" : left > 0 ? "backend-out" : "backends-out";
      return makeSentence(key, { host }, 1, [host, "load-balancer"]);
    }
    case "etcd-restored": {
      const { revision } = fact.data;
      return makeSentence("etcd-restored", { host, revision }, 2, [`${host}/etcd`]);
    }
    case "master-step":
      return masterStepSentence(fact.data);
    case "master-procedure": {
      const { operation, status: outcome, failure } = fact.data;
      // A cancellation does not become a beat, so the failure that caused it stays on the stage.
      const weight = outcome === "cancelled" ? 0 : 2;
      return makeSentence(fact.kind, { host, operation, outcome, error: failure?.error ?? "" }, weight, [
        host,
      ]);
    }
    case "settings-unsimulated":
      return makeSentence(fact.kind, { host, ...fact.data }, 2, [`${host}/${fact.data.process}`, host]);
    case "link":
      return link(fact);
    case "fault":
      return faultSentence(fact);
    case "cloud-outage":
      return makeSentence(fact.data.on ? "cloud-silent" : "cloud-back", {}, 2, ["cloud"]);
    case "answer":
      return responseSentence(fact);
    case "schedule-decision":
      return decision(fact);
    case "object":
      return customCaption(fact) ?? objectCaption(fact);
    default:
      return undefined;
  }
}

/** Captions a user command, naming substitute targets if a run from another build used other names. */
function withSubstitutes(command: Command): Sentence | undefined {
  const { insteadOf } = command;
  const sentence = commandSentence(command);
  if (insteadOf === undefined || (command.type === "shell" && command.hidden === true)) return sentence;
  return { ...(sentence ?? makeSentence("you-did", {}, 0, ["workstation"])), insteadOf };
}

function commandSentence(c: Command): Sentence | undefined {
  switch (c.type) {
    case "power-off":
      return makeSentence("you-cut-power", { host: c.host }, 0, [c.host]);
    case "power-on":
      return makeSentence("you-gave-power", { host: c.host }, 0, [c.host]);
    case "crash-process":
      return makeSentence("you-killed-process", { host: c.host, process: c.process }, 0, [
        `${c.host}/${c.process}`,
      ]);
    case "crash-container":
      return makeSentence("you-killed-container", { pod: c.pod, ...(c.hangs && { hangs: true }) }, 1, [
        `pods/${c.namespace}/${c.pod}`,
      ]);
    case "leak-memory":
      return makeSentence("you-leaked-memory", { pod: shortPodName(c.pod) }, 1, [
        `pods/${c.namespace}/${c.pod}`,
      ]);
    case "add-worker":
      return makeSentence("you-added-worker", c.count && c.count > 1 ? { count: c.count } : {}, 2, []);
    case "remove-worker":
      return makeSentence("you-removed-worker", { host: c.host }, 2, [c.host]);
    case "add-master":
      return makeSentence("you-added-master", {}, 0, []);
    case "remove-master":
      return makeSentence("you-removed-master", { host: c.host }, 0, [c.host]);
    case "replace-master":
      return makeSentence("you-replaced-master", { host: c.host }, 0, [c.host]);
    case "slow-disk":
      return makeSentence("you-slowed-disk", { host: c.host, factor: c.factor }, 1, [c.host]);
    case "set-link":
      if (c.b !== "*") return undefined;
      return makeSentence("network-set", { host: c.a, ms: c.delay / 1000, percent: c.lossPpm / 10_000 }, 2, [
        c.a,
      ]);
    case "set-traffic":
      return makeSentence("you-set-traffic", { rate: c.requestsPerSecond }, 1, ["users"]);
    case "set-traffic-target": {
      const rate = c.requestsPerSecond;
      const target =
        "url" in c ? { kind: "URL", name: hideSecretsInText(c.url) } : { kind: c.kind, name: displayName(c) };
      const values = { ...target, ...(rate !== undefined && { rate }) };
      return makeSentence("you-sent-users", values, 2, "url" in c ? ["users"] : ["users", targetId(c)]);
    }
    case "shell":
      return c.hidden ? undefined : typedSentence(c.line, c.session);
    case "http":
      return requestSentence(c.request);
    default:
      return undefined;
  }
}

const typedSentence = (line: string, session: string): Sentence =>
  makeSentence(
    "you-typed",
    {
      line: hideSecretsInCommandLine(line).replace(/\n.*/s, ""),
      ...(session === LESSON_SESSION && { byLesson: true }),
      ...(isMouseSession(session) && { byMouse: true }),
    },
    0,
    ["workstation"],
  );

function processExit(fact: Fact<"process-exit">): Sentence | undefined {
  const { reason, code, isFault } = fact.data;
  const ours = isFault === true ? { isFault } : {};
  const { process, host } = fact;
  const where = [fact.subject, host];
  if (process.includes("/")) {
    if (code === 0) return undefined;
    const pod = shortPodName(process.slice(0, process.lastIndexOf("/")));
    return makeSentence("container-died", { pod, host, reason, code, ...ours }, 1, where);
  }
  // The cloud ends the process of a load balancer that is deleted, which is no failure.
  if (isShellProcess(fact) || (host === "cloud" && code === 0)) return undefined;
  return makeSentence("processes-died", { host, processes: [process], code, ...ours }, 2, where);
}

/** True for the operator's short-lived programs, which the shell numbers. */
const isShellProcess = (fact: Fact): boolean => fact.host === "workstation" || /-\d+$/.test(fact.process);

function processStart(fact: Fact<"process-start">): Sentence | undefined {
  if (fact.cause === 0 || fact.process.includes("/") || isShellProcess(fact)) return undefined;
  const { process, host } = fact;
  return makeSentence("processes-run", { host, processes: [process] }, 1, [fact.subject]);
}

function leader({ host, process, data }: Fact<"leader">): Sentence | undefined {
  // Ignore leader elections between pods.
  if (process.includes("/")) return undefined;
  const about = [`${host}/${process}`];
  const processes = [process];
  return data.leading
    ? makeSentence("leases-taken", { hosts: [host], processes }, 2, about)
    : makeSentence("leases-lost", { host, processes }, 2, about);
}

function faultSentence({ subject: target, data: { fault, on } }: Fact<"fault">): Sentence {
  const about = [...new Set([target, firstPart(target)])].filter(Boolean);
  // The power-off caption already reports the end of a shutdown.
  return makeSentence(
    on ? "fault-began" : "fault-ended",
    { fault, target },
    on || fault !== "shutdown" ? 2 : 0,
    about,
  );
}

function link(fact: Fact<"link">): Sentence | undefined {
  const [from = "", to = ""] = fact.subject.split(">");
  const { cut, delay, lossPpm } = fact.data;
  const key = cut ? "link-cut" : delay > 0 || lossPpm > 0 ? "link-bad" : "link-back";
  return makeSentence(key, { from, to }, 1, [from, to]);
}

const NOT_FOUND = 404;

/** Captions a write by an external client, identified by its User-Agent (`kubectl/v1.36.3 …`). */
function requestSentence(request: HttpRequestSpec): Sentence | undefined {
  const { method, path, headers } = request;
  if (method === "GET") return undefined;
  const agent = Object.entries(headers ?? {}).find(([name]) => name.toLowerCase() === "user-agent")?.[1];
  const client = agent === undefined ? "" : (/^[\w.-]+/.exec(agent)?.[0] ?? "?");
  const action = client === "" ? { deed: requestAction(request) } : {};
  return makeSentence("you-sent", { client, method, path: path.split("?")[0] ?? path, ...action }, 0, [
    "workstation",
  ]);
}

function responseSentence(fact: Fact<"answer">): Sentence | undefined {
  const { status, error, message = "" } = fact.data;
  if (status === 0) return makeSentence("no-answer", { error }, 2, ["workstation"]);
  if (status < 400) return undefined;
  // Clients routinely check for an object before creating it, so a 404 does not become a beat.
  return makeSentence("refused", { status, message }, status === NOT_FOUND ? 0 : 2, ["workstation"]);
}

function decision(fact: Fact<"schedule-decision">): Sentence | undefined {
  const { node, message, uid } = fact.data;
  if (node !== "") return undefined;
  const pod = shortPodName(fact.subject.split("/").at(-1) ?? "");
  return makeSentence("pods-unplaced", { pods: [pod], message }, 2, [uid]);
}
