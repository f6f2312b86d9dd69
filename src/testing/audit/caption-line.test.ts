/** The captions of scaling, releases and failed machines fit one line. */
import { expect, it } from "vitest";
import { formatCaption } from "../../app/i18n/captions";
import { story as german } from "../../app/i18n/de/story";
import { DEFAULT_CLUSTER } from "../../cluster/default-cluster";
import type { CaptionView } from "../../scene/model/captions";
import type { CaptionKey } from "../../scene/narration/caption-messages";
import { play } from "./driver";
import { line, wait, type Move } from "./scenarios/moves";

const MAX_ENGLISH_WORDS = 12;
/** Fits beside How? and the step dots at 1280×720, in a font of at least 20 px. */
const MAX_GERMAN_CHARS = 88;

const scale = (replicas: number): Move => line(`kubectl scale deployment web --replicas=${replicas}`);
const release = (tag: string): Move => line(`kubectl set image deployment/web web=kubarium/web:${tag}`);
const off = (host: string): Move => ({ type: "power-off", host });
const on = (host: string): Move => ({ type: "power-on", host });
const cut = (host: string): Move => ({ type: "cut", a: host, b: "*", direction: "both" });
const heal = (host: string): Move => ({ type: "heal", a: host, b: "*" });
const BUDGET = line("kubectl create pdb web --selector=app=web --min-available=3");
const ROLL_BACK = line("kubectl rollout undo deployment/web");
const FAILING = { spec: { template: { spec: { containers: [{ name: "web", command: ["false"] }] } } } };
const CRASH = line(`kubectl patch deployment web -p '${JSON.stringify(FAILING)}'`);
const DRAIN = line("kubectl drain worker-2 --ignore-daemonsets");

const told = (...actions: readonly Move[]): Move[] =>
  actions.flatMap((action) => [action, { type: "steps", count: 100 }]);

/** A caption that shows that the story took place, and its moves. */
const STORIES: Readonly<Record<string, readonly [CaptionKey, readonly Move[]]>> = {
  scaling: ["pods-deleted", told(scale(4), scale(9), scale(3), scale(0))],
  "a deleted pod": ["pods-created", told(line("kubectl delete $(kubectl get pods -o name | head -n 1)"))],
  "a release": ["replicaset-made", told(release("2.0"), ROLL_BACK)],
  "a missing image": ["pods-waiting", told(release("missing"), ROLL_BACK)],
  "a crashing release": ["container-died", told(CRASH, ROLL_BACK)],
  "a failed worker": ["pods-evicted", told(off("worker-2"), on("worker-2"))],
  "a lost quorum": [
    "quorum-back",
    told(off("master-3"), off("master-2"), scale(4), on("master-2"), on("master-3")),
  ],
  "a worker that is cut off": ["cut-off", told(cut("worker-2"), heal("worker-2"))],
  "masters that are cut off": ["quorum-lost", told(cut("master-3"), cut("master-2"), heal("master-2"))],
  "a drain": ["pods-moved-on", told(DRAIN, line("kubectl uncordon worker-2"))],
  // This story has no end, because kubectl keeps trying.
  "a blocked drain": ["drain-blocked", [BUDGET, wait(2), DRAIN, wait(15)]],
};

it.each(Object.entries(STORIES))("the story of %s has short sentences", (_, [key, moves]) => {
  const beats: CaptionView[] = [];
  play(
    { id: "", config: DEFAULT_CLUSTER, moves },
    { onPicture: ({ beat }) => void beats.push(...(beat ? [beat] : [])) },
  );
  expect(beats.map((beat) => beat.key)).toContain(key);
  // The user's own command may have any length.
  const generated = beats.filter((beat) => beat.key !== "you-typed");
  const english = generated.map((beat) => formatCaption(beat).sentence);
  expect(english.filter((sentence) => sentence.split(/\s/).length > MAX_ENGLISH_WORDS)).toEqual([]);
  const translated = generated.map((beat) => formatCaption(beat, german).sentence);
  expect(translated.filter(({ length }) => length > MAX_GERMAN_CHARS)).toEqual([]);
});
