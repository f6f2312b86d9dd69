/** Finds an error message, a broken name, a visible control, or a needlessly hidden pod on the projector. */
import type { Problem } from "./step-problems";

export interface ClusterFacts {
  readonly names: readonly string[];
  /** The users' pods that are ready. */
  readonly running: readonly { readonly uid: string; readonly node: string; readonly workload: string }[];
}

/** Runs in the page. */
export function readFacts(): ClusterFacts {
  const scene = window.kubarium.scene();
  const pods = Object.values(scene.pods);
  return {
    names: [
      ...Object.values(scene.hosts).flatMap(({ id, processes }) => [
        id,
        ...processes.map(({ name }) => name),
      ]),
      ...pods.flatMap(({ name, shortName }) => [name, shortName]),
      ...[...Object.keys(scene.services), ...pods.map(({ workload }) => workload)].flatMap((id) =>
        id.split("/"),
      ),
    ],
    running: pods.filter(({ look, namespace }) => look === "ready" && namespace !== "kube-system"),
  };
}

/** Runs in the page, so it can use nothing outside itself. */
export function judgeProjector({ names, running }: ClusterFacts): readonly Problem[] {
  /** The space around a further pod, and the distance between the places that are tried for it (px). */
  const GAP = 8;
  const problems = new Map<string, Problem>();
  const report = (rule: Problem["rule"], text: string): void => void problems.set(text, { rule, text });
  const drawn = [...document.querySelectorAll("[data-slide] .stage *")].filter(
    (one) =>
      one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !one.closest(".sr-only"),
  );
  const textsOf = (one: Element): Text[] => [...one.childNodes].filter((node) => node instanceof Text);
  const boxOf = (one: Element): DOMRect => one.getBoundingClientRect();

  function linesOf(node: Text, start = 0, length = node.length): DOMRect[] {
    const range = new Range();
    range.setStart(node, start);
    range.setEnd(node, start + length);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  }

  /** A word with a dot or a final number, such as an address or a claim, counts as a name too. */
  function checkNames(node: Text): void {
    for (const { 0: word, index } of node.data.matchAll(/[\p{L}\d]+(?:[-.][\p{L}\d]+)*/gu)) {
      if (!names.includes(word) && !/-\d+$|\./.test(word)) continue;
      const [first, ...others] = linesOf(node, index, word.length);
      if (first && others.some(({ top }) => top > first.top + first.height / 2))
        report("name", `"${word}" is broken across lines`);
    }
  }

  function hasRoom(card: DOMRect, pod: DOMRect, taken: readonly DOMRect[]): boolean {
    const width = pod.width + 2 * GAP;
    const height = pod.height + 2 * GAP;
    for (let y = card.top; y + height <= card.bottom; y += GAP)
      for (let x = card.left; x + width <= card.right; x += GAP)
        if (
          taken.every(
            (box) => box.right <= x || box.left >= x + width || box.bottom <= y || box.top >= y + height,
          )
        )
          return true;
    return false;
  }

  /** The place of a deleted pod counts as free. */
  function checkHiddenPods(counter: Element): void {
    const card = counter.parentElement?.closest("[data-host], .picture-card");
    if (!card) return;
    const parts = drawn.filter((one) => card.contains(one));
    const isAmong = (elements: readonly Element[], uid: string): boolean =>
      elements.some((one) => one.matches(`[data-entity="pod:${uid}"]`));
    const host = card.getAttribute("data-host");
    const workloads = new Set(
      running.filter(({ uid }) => isAmong(parts, uid)).map(({ workload }) => workload),
    );
    const hidden = running.filter(
      ({ uid, node, workload }) => (host ? node === host : workloads.has(workload)) && !isAmong(drawn, uid),
    );
    const pod = parts.find((one) => one.matches(".pod"));
    if (!pod || hidden.length === 0) return;
    const taken = [
      ...parts
        .filter((one) => one.matches(".pod, .picture-card, :empty") && !one.contains(counter))
        .map(boxOf),
      ...parts
        .flatMap((one) => (one === counter && hidden.length === 1 ? [] : textsOf(one)))
        .flatMap((node) => linesOf(node)),
    ];
    if (card.querySelector("[data-gone-pod]") || hasRoom(boxOf(card), boxOf(pod), taken))
      report("pods", `"${counter.textContent}" hides a running pod beside free space`);
  }

  for (const one of drawn) {
    for (const node of textsOf(one)) checkNames(node);
    if (one.matches(":is(.btn, button[data-in-pictures=false]):not([data-in-pictures=true], .cache-box *)"))
      report("control", `"${one.ariaLabel ?? one.textContent}" is visible while the pointer rests`);
    if (one.childElementCount === 0 && /^(?:\+|and |und )\d/.test(one.textContent)) checkHiddenPods(one);
  }
  for (const one of document.querySelectorAll("[data-toast], [data-slide-problem] li"))
    report("error", one.textContent);
  if (!document.querySelector("[data-slide-caption]:not(:empty), [data-slide-body]"))
    report("error", "the step has no text");
  return [...problems.values()];
}
