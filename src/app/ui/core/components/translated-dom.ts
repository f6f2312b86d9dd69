/**
 * Keeps React working under a browser's translator, which replaces and merges the text nodes that React holds (React
 * issue 11538). Its changes to an element's children are recorded, and undone just before the page writes to them.
 * The write thus meets the nodes that it expects, and the translator sees new text.
 */

/** By element, the changes that others made to its children, oldest first. */
const foreignChanges = new WeakMap<Node, MutationRecord[]>();
const formerParents = new WeakMap<Node, Node>();
let isTranslated = false;
/** True while the DOM's methods are called by an undo or a translator, rather than by the page. */
let isBypassed = false;

/** React marks the text nodes that it holds. It holds none for an element whose only child is text. */
const isReactText = (node: Node): boolean =>
  node instanceof Text && Object.keys(node).some((key) => key.startsWith("__reactFiber$"));

const parentOf = ({ type, target }: MutationRecord): Node | null | undefined =>
  type === "childList" ? target : (formerParents.get(target) ?? target.parentNode);

function record(changes: readonly MutationRecord[]): void {
  for (const change of changes) {
    const parent = parentOf(change);
    const affectsReact = isReactText(change.target) || [...change.removedNodes].some(isReactText);
    if (!parent || !affectsReact || foreignChanges.has(parent)) continue;
    foreignChanges.set(parent, []);
    isTranslated = true;
  }
  if (!isTranslated) return;
  for (const { target, removedNodes } of changes)
    if (foreignChanges.has(target)) for (const node of removedNodes) formerParents.set(node, target);
  for (const change of changes) {
    const parent = parentOf(change);
    if (parent) foreignChanges.get(parent)?.push(change);
  }
}

function undoChangesIn(parent: Node | null | undefined): void {
  const changes = parent && foreignChanges.get(parent);
  if (!changes) return;
  foreignChanges.delete(parent);
  isBypassed = true;
  try {
    for (const { type, target, oldValue, addedNodes, removedNodes, nextSibling } of changes.toReversed()) {
      if (type === "characterData") target.nodeValue = oldValue;
      for (const node of addedNodes) if (node.parentNode === parent) parent.removeChild(node);
      for (const node of removedNodes) {
        parent.insertBefore(node, nextSibling?.parentNode === parent ? nextSibling : null);
        formerParents.delete(node);
      }
    }
  } finally {
    isBypassed = false;
  }
}

function prepareWriteTo(node: Node): void {
  // A translator detaches text, and may replace an inline element with a copy.
  undoChangesIn(formerParents.get(node.getRootNode()));
  undoChangesIn(node instanceof Text ? node.parentNode : node);
}

/** Most translators run outside the page's scripts. One that runs among them is recognized by its `font` elements. */
function bypassIfTranslator(inserted: unknown): void {
  if (isBypassed || !(inserted instanceof Element) || inserted.localName !== "font") return;
  isBypassed = true;
  queueMicrotask(() => (isBypassed = false));
}

type Write = (this: Node, ...args: unknown[]) => unknown;

const guarded = (write: Write, observer: MutationObserver): Write =>
  function (...args) {
    bypassIfTranslator(args[0]);
    if (isBypassed) return write.apply(this, args);
    record(observer.takeRecords());
    if (isTranslated) prepareWriteTo(this);
    try {
      return write.apply(this, args);
    } finally {
      // Discards the page's own changes, so that only those of others are recorded.
      observer.takeRecords();
    }
  };

/** The members of `Node` through which React changes children and text. */
const WRITES = ["appendChild", "insertBefore", "removeChild", "nodeValue", "textContent"];

/** Call once, before the first render. */
export function tolerateTranslation(): void {
  const observer = new MutationObserver(record);
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
  for (const name of WRITES) {
    const descriptor = Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};
    const part = "set" in descriptor ? "set" : "value";
    Object.defineProperty(Node.prototype, name, { [part]: guarded(Reflect.get(descriptor, part), observer) });
  }
}
