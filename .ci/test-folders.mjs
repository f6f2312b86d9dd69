// @ts-check
/** Resolves the folder arguments of `npm test`. */
import { existsSync } from "node:fs";
import path from "node:path";

/** @param {string} to @param {string} names @param {string} [from] @returns {[string, string][]} */
const movedInto = (to, names, from = "") =>
  names.split(" ").map((name) => [`${from}${name}`, `${to}/${name}`]);

/** Former folder names remain valid arguments. A folder follows each move that concerns it, from first to last. */
const MOVES = [
  ["futures/living", "scenarios/runner"],
  ["futures", "scenarios"],
  ["house", "repo-checks"],
  ["late", "lazy"],
  ["server/clients", "conformance/clients"],
  ["server/real", "conformance/real"],
  ["server/try", "check"],
  ["server", "cli"],
  ["sim/node/kubelet/volumes/lasting", "sim/node/kubelet/volumes/persistent"],
  ["ui/futures", "ui/scenarios"],
  ["ui/i18n", "i18n"],
  ["ui/keep", "ui/persistence"],
  ["ui/words", "ui/glossary"],
  ["sim/api/pki", "shared/pki"],
  ["sim/api/notation", "shared/time"],
  ["sim/api/requests", "shared/http"],
  ["sim/cluster", "cluster"],
  ["sim/testing", "testing/harness"],
  ["lessons/testing", "testing/lessons"],
  ["cli-support", "cli/support"],
  ...movedInto("machine", "kernel wire userland shell sites", "sim/"),
  ...movedInto("kubernetes", "api apiserver etcd raft client controllers scheduler cloud node", "sim/"),
  ...movedInto("tools", "kubectl etcdctl terminal", "sim/"),
  ...movedInto("cluster", "custom-controller", "sim/"),
  ...movedInto("engine", "lazy scenarios controller-tests twin"),
  ...movedInto("app", "ui worker i18n lessons class"),
  ...movedInto("cli", "check server library"),
  ...movedInto("testing", "bench fuzz conformance exercises repo-checks"),
  ...[
    ["app", "pages"],
    ["console", "pages/speaker-window"],
    ["controller", "learn/controller-editor"],
    ["gap", "panels/gap-chart"],
    ["outline", "views/list"],
    ["scenarios", "panels/what-if"],
    ["stage", "views/machines"],
    ["stage/panels", "views/workload-cards"],
    ["store/navigation", "core/navigation"],
    ["story", "panels/story-list"],
    ...["session", "scene", "settings"].map((name) => ["store", `core/${name}`]),
    ...movedInto("pages", "figure"),
    ...movedInto("teach", "deck lecture classroom homework export embed"),
    ...movedInto("learn", "lessons search help checklist"),
    ...movedInto("panels", "inspector terminal browser timeline"),
    ...movedInto("views", "sequence inside tour"),
    ...movedInto("views", "loops objects traffic slide selection", "stage/"),
    ...movedInto("core", "playback actions moves persistence glossary components hooks theme"),
  ].map((move) => move.map((folder) => `app/ui/${folder}`)),
].map(([from, to]) => ({ from: `src/${from}/`, to: `src/${to}/` }));

/** @param {string} arg with or without `src/` @returns {string[]} the existing folders that it selects */
export function foldersOf(arg) {
  const folders = new Set([
    path.posix.join("src", arg.replaceAll("\\", "/").replace(/^(?:\.\/)?src\//, ""), "/"),
  ]);
  for (const { from, to } of MOVES)
    for (const folder of [...folders]) {
      if (folder.startsWith(from)) folders.add(to + folder.slice(from.length));
      else if (from.startsWith(folder)) folders.add(to);
    }
  const existing = [...folders].filter((folder) => existsSync(folder));
  return existing.filter((folder) => !existing.some((other) => other !== folder && folder.startsWith(other)));
}
