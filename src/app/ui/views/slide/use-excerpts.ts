/** Queries the objects of a slide's `yaml:` excerpts at the displayed time. */
import { useCallback, useState } from "react";
import type { Excerpt, Slide, SlideCode } from "../../../../shared/contracts/slides";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { useCluster } from "../../core/scene/cluster-store";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import type { CodeLine } from "./code-layout";
import { excerptRequest } from "./excerpt-query";

/** Returns the same object for as long as its content is the same. */
function useStable<T>(value: T): T {
  const [kept, keep] = useState(value);
  if (deepEqual(kept, value)) return kept;
  keep(value);
  return value;
}

/** Undefined while loading. */
export function useExcerpts(
  { excerpts, since }: Extract<SlideCode, { kind: "yaml" }>,
  { index, step, isRecorded }: Slide,
  isLoading: boolean,
): readonly CodeLine[] | undefined {
  const session = useCluster((state) => (state.status === "running" && !isLoading ? state.session : null));
  // Until its step is pinned, a recorded slide's cluster is at its last step.
  const isAhead = useCluster(({ pinned, looking }) => isRecorded === true && !pinned && !looking);
  const request = useStable({ source: { session, index, excerpts }, since, step });
  const query = useCallback(
    async (at: number | undefined, signal?: AbortSignal) => {
      if (request.source.session === null || isAhead) return null;
      const fetchObject = async (excerpt: Excerpt, time: number | undefined): Promise<unknown> =>
        (await sendToWorker(excerptRequest(excerpt, time), signal))?.object ?? null;
      const fetchVersions = async (excerpt: Excerpt) => {
        const earlier = request.since === null ? undefined : fetchObject(excerpt, request.since);
        const [object, before] = await Promise.all([fetchObject(excerpt, at), earlier]);
        return { excerpt, object, before };
      };
      const [{ excerptLines }, versions] = await Promise.all([
        import("./excerpt-lines"),
        Promise.all(request.source.excerpts.map(fetchVersions)),
      ]);
      return { request, lines: excerptLines(versions) };
    },
    [request, isAhead],
  );
  const result = useQuery(query);
  if (result instanceof Error) return [{ text: result.message, role: "note" }];
  // An earlier step's lines stay until the response, which avoids flicker. A later step's never do.
  const isUsable = result && deepEqual(result.request.source, request.source) && result.request.step <= step;
  return isUsable ? result.lines : undefined;
}
