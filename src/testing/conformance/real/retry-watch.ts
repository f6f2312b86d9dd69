import { at, isRecord, textIn } from "../../../shared/data/record";
import type { Target } from "./target";

/**
 * Watches a collection, restarting whenever the watch ends.
 * @returns a function that stops it
 */
export function retryWatch(
  target: Target,
  path: string,
  onChange: (type: string, object: unknown) => void,
): () => void {
  let isOver = false;
  let cancel: (() => void) | undefined;
  const onEvent = (event: unknown): void => {
    if (isRecord(event) && at(event, "object.metadata.uid") !== undefined)
      onChange(textIn(event, "type"), event["object"]);
  };
  const begin = (): void => {
    const query = "watch=1&resourceVersion=0&timeoutSeconds=3000";
    if (!isOver) cancel = target.watch(`${path}?${query}`, onEvent, () => void target.wait(1).then(begin));
  };
  begin();
  return () => {
    isOver = true;
    cancel?.();
  };
}
