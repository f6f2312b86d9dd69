/** Tells which pods respond with an error of their own. */
import { applicationMessages } from "../../../i18n/application";
import type { CallEdge } from "../../../../scene/application/types";
import type { Note } from "./drawing";
import type { Sources } from "./sources";

interface PodError {
  readonly pod: string;
  readonly status: number;
  readonly path: string | undefined;
}

/** The pods of an `affected` call only pass on the error of a later one. */
export const podErrorsOf = ({ state, results = [] }: CallEdge): PodError[] =>
  results.flatMap(({ pod, failure: status, path }) =>
    state === "failing" && typeof status === "number" ? { pod, status, path } : [],
  );

/** The UIDs of the pods at which calls fail after they have arrived. A slow pod counts if it serves none in time. */
export function failingPodsOf({ state, results = [] }: CallEdge): string[] {
  if (state !== "failing") return [];
  const serves = (uid: string): boolean => results.some(({ pod, failure }) => pod === uid && !failure);
  return results.flatMap(({ pod, failure }) =>
    typeof failure === "number" || failure === "rejected" || (failure === "timeout" && !serves(pod))
      ? pod
      : [],
  );
}

/** One note for each status that the workload's pods return, and one for a login that they reject. */
export function podErrorNotes({ edges, pods, hidesReasons }: Sources, workload: string): Note[] {
  const own = new Set(pods.get(workload)?.map(({ uid }) => uid));
  const errors = edges.flatMap(podErrorsOf).filter(({ pod }) => own.has(pod));
  const notes = [...Map.groupBy(errors, ({ status }) => status)].map(([status, all]): Note => {
    const path = all[0]?.path;
    const count = new Set(all.flatMap((error) => (error.path === path ? error.pod : []))).size;
    return { text: applicationMessages().podErrors(count, status, path), state: "broken" };
  });
  const { rejection } =
    edges.flatMap(({ results = [] }) => results).find((one) => one.rejection && own.has(one.pod)) ?? {};
  if (rejection === undefined || hidesReasons) return notes;
  return [...notes, { text: applicationMessages().rejects(rejection.message), state: "broken" }];
}
