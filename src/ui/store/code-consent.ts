/** Decides whether a controller's code may run, and asks the user if it may have come from a link or a file. */
import type { SandboxHandler } from "../../worker/client/sandbox-handler";
import type { Consent } from "../../worker/protocol/sandbox";
import { closeLayer, onLayerClosed, openLayer } from "./navigation";

/** The session has content from a link or a file, and the user has not agreed to run its code. */
let needsConsent = false;
/** The same for the open lesson, which may start further sessions. */
let lessonNeedsConsent = false;
let openedSession: string | undefined;
/** Sources that the user started from the editor since then. */
const ownSources = new Set<string>();
/** Scenario workers may all ask at once. */
const waiting: ((consent: Consent) => void)[] = [];

/** Lets the user's own code run without a question, even in a session from a link or a file. */
export function allowUserCode(source: string): void {
  ownSources.add(source);
}

export function closeSandboxPrompt(agreed: boolean): void {
  if (agreed) needsConsent = lessonNeedsConsent = false;
  for (const respond of waiting.splice(0)) respond(agreed ? "all" : "none");
  closeLayer("sandbox");
}

// The worker must not wait for a dialog that is gone.
onLayerClosed("sandbox", () => closeSandboxPrompt(false));

/** Call before content enters the worker. Declines an open question, whose answer must not cover that content. */
export function requireCodeConsent(required: boolean = lessonNeedsConsent, session?: string): void {
  closeSandboxPrompt(false);
  ownSources.clear();
  needsConsent = required;
  openedSession = required ? session : undefined;
}

export function setLessonFromFile(isFromFile: boolean): void {
  lessonNeedsConsent = isFromFile;
  if (isFromFile) requireCodeConsent();
}

export const sandboxHandler: SandboxHandler = {
  needsConsent: () => needsConsent,
  requestConsent(source) {
    if (!needsConsent || ownSources.has(source)) return Promise.resolve("source");
    openLayer({ name: "sandbox", prompt: { source, session: openedSession } });
    return new Promise((resolve) => void waiting.push(resolve));
  },
  onLoadError: (loadError) => openLayer({ name: "sandbox", prompt: { loadError } }),
};
