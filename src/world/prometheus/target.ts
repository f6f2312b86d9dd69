/** A scrape target. */
import { reasonOf } from "../kit/responses";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { namesOf, type Call } from "../kit/runtime";
import { at, own, memoize } from "../kit/shared";
import { credentials, fetchUrl, parseUrl, type HttpFailure } from "../kit/shell";
import { wordAt, type Job } from "./config";
import { durationOf, labelsOf, readPage } from "./notation";
import { Beyond, Refusal, textOf, tidy, type Labels, type Sample, type Store } from "./store";

const MAX_SAMPLES = 20_000;

/** Go's error message for a failed request. */
export function failureText(url: string, failure: HttpFailure): string {
  const { host, port } = parseUrl(url) ?? {};
  const unknown = "tls: failed to verify certificate: x509: certificate signed by unknown authority";
  const outOfDate = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid";
  const texts: Partial<Record<HttpFailure, string>> = {
    refused: `dial tcp ${host}:${port}: connect: connection refused`,
    unreachable: "context deadline exceeded",
    timeout: "context deadline exceeded",
    reset: "EOF",
    "no-tls": "http: server gave HTTP response to HTTPS client",
    expired: outOfDate,
    "not-yet-valid": outOfDate,
    untrusted: unknown,
    "self-signed": unknown,
    misnamed: `tls: failed to verify certificate: x509: certificate is not valid for ${host}`,
  };
  return `Get "${url}": ${texts[failure] ?? `dial tcp: lookup ${host}: no such host`}`;
}

export class Target {
  readonly job: Job;
  readonly discovered: Labels;
  /** All target labels, and the subset attached to samples. */
  readonly all: Labels;
  readonly labels: Labels;
  readonly url: string;
  readonly key: string;
  last: { readonly at: Micros; readonly took: Micros; readonly error: string } | undefined;
  isGone = false;
  /** The last scrape response and its parsed samples. */
  #page: readonly [text: string, count: number, samples: readonly Sample[]] = ["", 0, []];

  constructor(job: Job, discovered: Labels, all: Labels) {
    [this.job, this.discovered, this.all] = [job, discovered, all];
    const { __scheme__: scheme, __address__: address = "", __metrics_path__: path = "", instance } = all;
    this.labels = tidy({ ...all, instance: instance || address }, (name) => !name.startsWith("__"));
    const params = Object.entries(tidy(all, (name) => name.startsWith("__param_")));
    const query = params.map(([name, value]) => `${name.slice(8)}=${encodeURIComponent(value)}`).join("&");
    this.url = `${scheme}://${address}${path.replace(/^\/?/, "/")}${query && `?${query}`}`;
    this.key = `${job.name} ${this.url} ${textOf(this.labels)}`;
  }

  *scrape(call: Call, store: Store): Task {
    const began = call.process.now;
    let error = "";
    try {
      const text = yield* this.#fetch(call);
      if (text !== this.#page[0]) this.#read(text);
    } catch (e) {
      if (!(e instanceof Refusal)) throw e;
      [error, this.#page] = [e.message, ["", 0, []]];
    }
    if (this.isGone) return;
    const [took, [, count, samples]] = [call.process.now - began, this.#page];
    this.last = { at: began, took, error };
    const report = {
      up: Number(error === ""),
      scrape_duration_seconds: took / SECOND,
      scrape_samples_scraped: count,
    };
    const about = Object.entries(report).map(([name, value]) => ({ labels: this.#about(name), value }));
    store.add(this.key, began, [...about, ...samples]);
  }

  readonly #about = memoize(8, (__name__: string): Labels => ({ __name__, ...this.labels }));

  readonly #labelsOf = memoize(MAX_SAMPLES, (head: string): Labels | false => {
    const said = tidy(labelsOf(head));
    const clashes = Object.entries(said).filter(([name]) => own(this.labels, name) !== undefined);
    const moved = Object.fromEntries(clashes.map(([name, value]) => [`exported_${name}`, value]));
    const honors = this.job.said["honor_labels"] === true;
    const made = this.job.relabelSamples(
      honors ? { ...this.labels, ...said } : { ...said, ...moved, ...this.labels },
    );
    return made !== undefined && tidy(made);
  });

  #read(text: string): void {
    const lines = readPage(text);
    if (lines.length > MAX_SAMPLES) throw new Beyond(`more than ${MAX_SAMPLES} samples of a target`);
    const samples: Sample[] = [];
    for (const [head, value] of lines) {
      const labels = this.#labelsOf(head);
      if (labels !== false) samples.push({ labels, value });
    }
    this.#page = [text, lines.length, samples];
  }

  *#fetch(call: Call): Task<string> {
    const [url, { said }] = [parseUrl(this.url), this.job];
    if (url === undefined) throw new Refusal(`"${this.url}" is not a valid address`);
    const given = (field: string): string => {
      const path = wordAt(said, `${field}_file`);
      const text = path === "" ? wordAt(said, field) : call.files.read(path)?.trim();
      if (text === undefined) throw new Refusal(`unable to read file ${path}: no such file or directory`);
      return text;
    };
    const [token, user] = [
      given("bearer_token") || given("authorization.credentials"),
      given("basic_auth.username"),
    ];
    const headers = {
      "user-agent": "Prometheus",
      ...(token && { authorization: `${wordAt(said, "authorization.type", "Bearer")} ${token}` }),
      ...(user && { authorization: `Basic ${credentials(`${user}:${given("basic_auth.password")}`)}` }),
    };
    const trust = at(said, "tls_config.insecure_skip_verify") === true ? "anybody" : given("tls_config.ca");
    const timeout = durationOf(this.all["__scrape_timeout__"] ?? "") || 10 * SECOND;
    const page = yield* fetchUrl(call.process, { url, headers }, { names: namesOf(call), timeout, trust });
    if (!page.ok) throw new Refusal(failureText(this.url, page.failure));
    if (page.status === 200) return page.body;
    const reason = page.status === 401 ? "Unauthorized" : reasonOf(page.status);
    throw new Refusal(`server returned HTTP status ${page.status} ${reason}`);
  }
}
