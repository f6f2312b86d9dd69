/** Applies manifests with the simulated kubectl. */
import { err, ok, type Result } from "../../../shared/result";
import type { Cluster } from "../../../cluster/cluster";
import type { Fields } from "../../../engine/twin/reading/objects";
import { isReadable, listOf, objectsIn, type Manifest } from "../input/manifests";
import { runShell } from "./run-shell";

/** `kubectl apply` copies an object into an annotation of 256 KiB at most, where a character takes up to 6 bytes. */
const LARGE = 40_000;

/** Large objects use server-side apply. @returns kubectl's error output in `Err` */
export function applyManifests(
  cluster: Cluster,
  id: string,
  manifests: readonly Manifest[],
): Result<void, string> {
  const small: Manifest[] = [];
  const large: Manifest[] = [];
  for (const manifest of manifests) {
    // A file of skipped hooks leaves an empty list, which kubectl rejects.
    if (manifest.text === listOf(manifest.place, []).text) continue;
    const fileOf = (one: Fields): Manifest => ({ place: manifest.place, text: JSON.stringify(one) });
    const parts = manifest.text.length > LARGE ? objectsIn([manifest]).map(fileOf) : [];
    if (parts.every(({ text }) => text.length <= LARGE) || !isReadable(manifest)) small.push(manifest);
    else for (const part of parts) (part.text.length > LARGE ? large : small).push(part);
  }
  const done = runApply(cluster, `${id}-large`, "kubectl apply --server-side --force-conflicts", large);
  return done.ok ? runApply(cluster, id, "kubectl apply", small) : done;
}

/** kubectl's hint about `--validate`, which is removed because `try` has no such flag. */
const ADVICE = /; if you choose to ignore these errors, turn validation off with --validate=false/g;

function runApply(
  cluster: Cluster,
  id: string,
  command: string,
  manifests: readonly Manifest[],
): Result<void, string> {
  if (manifests.length === 0) return ok(undefined);
  const places = new Map<string, string>();
  for (const { place, text } of manifests) {
    const name = place.replaceAll(/[^\w.-]+/g, "_").replace(/^[_.-]+/, "");
    const path = places.has(`/root/${name}`) ? `/root/${places.size}-${name}` : `/root/${name}`;
    const written = cluster.apply({ type: "write-file", path, text });
    if (!written.ok) return err(`${place}: ${written.error}`);
    places.set(path, place);
  }
  const files = [...places.keys()].map((path) => `-f ${path}`);
  const { code, err: stderr } = runShell(cluster, id, `${command} ${files.join(" ")}`);
  if (code === 0) return ok(undefined);
  // Report the user's file names instead of the workstation's.
  const named = [...places].reduce((text, [path, place]) => text.replaceAll(path, place), stderr.trim());
  return err([...new Set(named.replaceAll(ADVICE, "").split("\n"))].join("\n"));
}
