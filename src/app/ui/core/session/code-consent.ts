/** Decides whether a controller's code may run, and asks the user if it may have come from a link or a file. */
import type { SandboxHandler } from "../../../worker/client/sandbox-handler";
import type { Consent } from "../../../worker/protocol/sandbox";
import { closeLayer, onLayerClosed, openLayer } from "../navigation/navigation";

/** The session has content from a link or a file, and the user has not agreed to run its code. */
let needsConsent = false;
let openedSession: string | undefined;
/** Sources that the user has run from the editor in this session. */
const ownSources = new Set<string>();
/** Pending consent requests. Several scenario workers may request consent at once. */
const waiting: ((consent: Consent) => void)[] = [];

/** Lets the user's own code run without a prompt, even in a session from a link or a file. */
export function allowUserCode(source: string): void {
  ownSources.add(source);
}

export const allowedSources = (): readonly string[] => [...ownSources];

export function closeSandboxPrompt(agreed: boolean): void {
  if (agreed) needsConsent = false;
  for (const respond of waiting.splice(0)) respond(agreed ? "all" : "none");
  closeLayer("sandbox");
}

// The worker must not wait for a dialog that is gone.
onLayerClosed("sandbox", () => closeSandboxPrompt(false));

/**
 * Call before sending content to the worker. Declines any open prompt, so that its consent cannot apply to the new
 * content.
 * @param allowed the `allowedSources` of a session that continues
 */
export function requireCodeConsent(
  required: boolean,
  session?: string,
  allowed: readonly string[] = [],
): void {
  closeSandboxPrompt(false);
  ownSources.clear();
  for (const source of allowed) allowUserCode(source);
  needsConsent = required;
  openedSession = required ? session : undefined;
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
