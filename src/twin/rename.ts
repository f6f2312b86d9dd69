/**
 * Anonymizes a twin. Each word of a name is replaced everywhere by the same word of equal length, so pod names still
 * start with their owner's name and Services still select their pods.
 */
import type { Twin } from "../shared/twin";
import { isRecord } from "../shared/record";
import { resources } from "../sim/api/registry";
import { imageOf } from "../sim/node/runtime/image-catalog";

/** Generic words, and words that programs depend on. */
const COMMON =
  "admin amd64 apiserver arm64 beta cloud cluster com control controller coredns corefile critical crt csi " +
  "default dev " +
  "disk dns docker edit ends etc ext4 false http https image instance internal kubarium kube kubelet kubernetes " +
  "left lease library linux local machine manager master metadata metrics namespace net node openshift org " +
  "out plane proxy public registry replicas root runc runs scheduler secret server sha256 spec status storage " +
  "svc system tcp token true udp uid unknown unready view windows worker zone cpu memory latest stable etcd k8s " +
  // Provider names, which identify machines as cloud instances.
  "aws gce azure digitalocean linode openstack vsphere hcloud";
/** Digests, uids, IPs, IP-based host names and words. */
const PARTS = new RegExp(
  [
    /\b[\da-f]{64}\b/,
    /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/,
    /(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?![\d.])/,
    /\bip(?:-\d{1,3}){4}\b/,
    /\d*[A-Za-z][A-Za-z\d]*/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);
const DIGEST = /^[\da-f]{64}$/;
const ADDRESS = /^\d+\.[\d.]+$/;
const NOWHERE = /^(?:0|127)\./;
/** Keys and values of the API itself. */
const OF_API = /(?:^|\.)(?:kubernetes|k8s)\.io\//;
/** Fields that name files, which modelled programs depend on. */
const PLACES: ReadonlySet<string> = new Set(["mountPath", "subPath", "workingDir", "path", "key"]);
const FILES: ReadonlySet<string> = new Set(["data", "binaryData"]);

/** Fields that hold names chosen by users or their programs. */
const NAMED: ReadonlySet<string> = new Set([
  "apiVersion",
  "name",
  "namespace",
  "generateName",
  "host",
  "hostname",
  "hosts",
  ...PLACES,
  "values",
  "topologyKey",
  "image",
  "externalName",
  "providerID",
  "server",
]);
/** Cluster-internal addresses, which are meaningless outside the cluster. */
const INSIDE: ReadonlySet<string> = new Set([
  "clusterIP",
  "clusterIPs",
  "podCIDR",
  "podCIDRs",
  "cidr",
  "except",
]);
/** Free-text messages and unique machine ids. */
const DROPPED: ReadonlySet<string> = new Set(["message", "machineID", "systemUUID"]);
/** Annotation values with hosts, paths or objects are identifying, unlike timestamps, `true`, `3` or `round_robin`. */
const TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const isTelling = (note: string): boolean => TELLING.test(note) && !TIME.test(note);
const TELLING = /^\/|[.:{]/;
const OWN_KEYS: ReadonlySet<string> = new Set([
  "labels",
  "annotations",
  "matchLabels",
  "selector",
  "nodeSelector",
]);
/** Kubernetes labels without a domain prefix. */
const LABELS: ReadonlySet<string> = new Set([
  "controller-revision-hash",
  "controller-uid",
  "job-name",
  "pod-template-generation",
  "pod-template-hash",
]);

const KINDS: ReadonlySet<string> = new Set(resources.map(({ kind }) => kind));

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(PARTS) ?? [];

export function rename(twin: Twin): Twin {
  const names = new MadeUpNames(twin);
  return {
    ...twin,
    name: "renamed",
    machines: twin.machines.map((machine) => names.copy(machine)),
    objects: twin.objects.map((object) => names.copy(object)),
    deeds: twin.deeds.map((deed) => names.copy(deed)),
    guesses: twin.guesses.map(({ key, subjects }) => ({ key, subjects: names.copy(subjects) })),
  };
}

const CONSONANTS = "bdfgklmnprstvz";
const VOWELS = "aeiou";

interface Found {
  /** Words to keep, from cluster-internal addresses and common images. */
  readonly common: Set<string>;
  /** Words in the file paths of modelled programs. */
  readonly places: Set<string>;
  readonly named: Set<string>;
}

/** Groups a twin's words by their use. */
function wordsOf({ objects, machines }: Twin): Found {
  const found: Found = { common: new Set(), places: new Set(), named: new Set() };
  const note = (words: Set<string>, text: string): void => {
    for (const word of wordsIn(text)) words.add(word);
  };
  const look = (value: unknown, key: string, isRun: boolean): void => {
    if (typeof value === "string") {
      if (INSIDE.has(key) || (key === "image" && isCommon(value))) note(found.common, value);
      else if (isRun && PLACES.has(key)) note(found.places, value);
      else if (key === "kind" ? !KINDS.has(value) : NAMED.has(key) && !OF_API.test(value))
        note(found.named, value);
    } else if (Array.isArray(value)) for (const item of value) look(item, key, isRun);
    else if (isRecord(value)) {
      const runs = isRun || hasCommon(value["containers"]);
      const isRead = FILES.has(key) && Object.values(value).some((text) => text !== "");
      for (const [own, member] of Object.entries(value)) {
        if (FILES.has(key)) note(isRead ? found.places : found.named, own);
        if (!OWN_KEYS.has(key)) look(member, own, runs);
        else if (typeof member === "string" && OF_API.test(own)) {
          if (key !== "annotations") look(member, "name", runs);
          else if (isTelling(member)) note(found.named, member);
        } else {
          if (typeof member === "string" && !LABELS.has(own)) note(found.named, own);
          look(member, "name", runs);
        }
      }
    }
  };
  look(objects, "", false);
  look(machines, "", false);
  return found;
}

const hasCommon = (containers: unknown): boolean =>
  Array.isArray(containers) &&
  containers.some((one) => isRecord(one) && typeof one["image"] === "string" && isCommon(one["image"]));

class MadeUpNames {
  /** Words to keep: API terms and names of modelled programs. */
  readonly #public = new Set(COMMON.split(" "));
  /** The replacement for each token. */
  readonly #made = new Map<string, string>();
  readonly #used = new Set<string>();
  readonly #texts = new Map<string, string>();
  readonly #objects: ReadonlySet<string>;

  constructor(twin: Twin) {
    this.#objects = new Set(twin.objects.map(({ metadata }) => metadata.name));
    for (const { group, resource, singular } of resources)
      for (const word of wordsIn(`${group} ${resource} ${singular}`)) this.#public.add(word);
    const found = wordsOf(twin);
    const ofObjects = new Set([...this.#objects].flatMap(wordsIn));
    for (const word of found.common) this.#public.add(word);
    for (const word of found.places) if (!ofObjects.has(word)) this.#public.add(word);
    for (const word of found.named) this.#name(word);
  }

  #name(word: string): void {
    const isWord = /^[a-z\d]+$/.test(word) && !DIGEST.test(word) && !/^v\d/.test(word);
    if (!isWord || word.length < 3 || this.#made.has(word) || this.#public.has(word)) return;
    this.#made.set(word, this.#another(word.length));
  }

  /** Generates an unused word of the given length. */
  #another(length: number): string {
    for (let number = this.#used.size; ; number++) {
      let word = "";
      for (let i = 0, left = number * 7 + 3; i < length; i++) {
        const letters = i % 2 === 0 ? CONSONANTS : VOWELS;
        word += letters[left % letters.length];
        left = Math.floor(left / letters.length) + (i > 6 ? i : 0);
      }
      if (this.#used.has(word) || this.#public.has(word)) continue;
      this.#used.add(word);
      return word;
    }
  }

  /** Returns a deep copy with the names replaced. */
  copy<T>(value: T): T;
  copy(value: unknown): unknown {
    return this.#copy(value, "");
  }

  #copy(value: unknown, key: string): unknown {
    if (typeof value === "string") {
      if (key === "image" && isCommon(value)) return value;
      if (key === "kind") return KINDS.has(value) ? value : this.#text(value, "named");
      return this.#text(value, NAMED.has(key) ? "named" : undefined);
    }
    if (Array.isArray(value)) return value.map((item: unknown) => this.#copy(item, key));
    if (!isRecord(value)) return value;
    const isOwn = OWN_KEYS.has(key) || FILES.has(key);
    const isRun = typeof value["image"] === "string" && isCommon(value["image"]);
    const members = Object.entries(value).filter(([own, member]) => !DROPPED.has(own) || isRecord(member));
    return Object.fromEntries(
      members.map(([own, member]) => {
        if (isRun && (own === "command" || own === "args")) return [own, this.#told(member)];
        if (isRun && own === "env") return [own, this.#variables(member)];
        if (key === "annotations" && OF_API.test(own)) return [own, this.#noted(member)];
        if (!isOwn || typeof member !== "string") return [own, this.#copy(member, own)];
        return [LABELS.has(own) ? own : this.#text(own, "named"), this.#copy(member, "name")];
      }),
    );
  }

  /** Keeps variable names, which modelled programs depend on. */
  #variables(env: unknown): unknown {
    if (!Array.isArray(env)) return env;
    return env.map((one: unknown) => (isRecord(one) ? { ...this.copy(one), name: one["name"] } : one));
  }

  #noted(value: unknown): unknown {
    return typeof value === "string" && isTelling(value) ? this.#text(value, "whole") : this.#told(value);
  }

  /** Replaces only whole object names, for the arguments of modelled programs. */
  #told(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((item: unknown) => this.#told(item));
    if (typeof value !== "string") return value;
    return value.replace(/[a-z\d]+(?:[.-][a-z\d]+)*/g, (name) =>
      this.#objects.has(name) ? this.#text(name) : name,
    );
  }

  /** Capitalized words are API values, except in user-named fields. */
  #text(text: string, what?: "named" | "whole"): string {
    if (what !== "whole" && OF_API.test(text)) return text;
    const key = `${what} ${text}`;
    let made = this.#texts.get(key);
    if (made === undefined)
      this.#texts.set(
        key,
        (made = text.replace(PARTS, (part) => {
          if (what !== undefined && /[A-Z]/.test(part)) return this.#capital(part);
          return this.#part(part);
        })),
      );
    return made;
  }

  #capital(part: string): string {
    const plain = part.toLowerCase();
    const made = this.#made.get(plain);
    if (made === undefined) return part;
    return part === part.toUpperCase() ? made.toUpperCase() : made.charAt(0).toUpperCase() + made.slice(1);
  }

  #part(part: string): string {
    const known = this.#made.get(part);
    const isAddress = ADDRESS.test(part);
    if (known !== undefined || !(part.includes("-") || isAddress || DIGEST.test(part))) return known ?? part;
    if (isAddress && (this.#public.has(part) || NOWHERE.test(part))) return part;
    const number = this.#made.size;
    const bytes = [number >> 16, (number >> 8) & 255, number & 255];
    const hex = number.toString(16);
    const made = isAddress
      ? `198.${18 + (bytes[0] ?? 0)}.${bytes[1]}.${bytes[2]}`
      : part.startsWith("ip-")
        ? `ip-10-${bytes.join("-")}`
        : part.includes("-")
          ? `7e000000-0000-4000-8000-${hex.padStart(12, "0")}`
          : hex.padStart(64, "7e");
    this.#made.set(part, made);
    return made;
  }
}

const told = new Map<string, boolean>();

/** True for images that do not identify their user: Docker's official images, and modelled ones. */
function isCommon(image: string): boolean {
  let known = told.get(image);
  if (known === undefined) {
    const found = imageOf({ image });
    told.set(image, (known = found !== undefined && (!image.includes("/") || found.anything === undefined)));
  }
  return known;
}
