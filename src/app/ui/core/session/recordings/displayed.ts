/** The recording from which the stage's session was opened. */
import { RecordedSession, type RunSource } from "../../../../worker/client/recorded-session";
import type { SlideRecording } from "../../../../worker/protocol/slide-recording";
import type { PackedRecording } from "./format";
import { keepingStep } from "./keep-step";

interface DisplayedRecording {
  readonly packed: PackedRecording;
  readonly session: RecordedSession;
}

let displayed: DisplayedRecording | undefined;

/** The ids of the recordings that differed from their live cluster. */
export const mismatched = new Set<string>();

/** @returns a session that becomes the displayed one when the stage shows it */
export function sessionOf(
  packed: PackedRecording,
  recording: SlideRecording,
  source: RunSource,
): RecordedSession {
  const session: RecordedSession = new RecordedSession(recording, source, {
    onShown: () => (displayed = { packed, session }),
    onMismatch(showReplay) {
      mismatched.add(packed.id);
      keepingStep(showReplay);
    },
  });
  return session;
}

/** Undefined once the cluster may differ from it. */
export const displayedRecording = (): DisplayedRecording | undefined =>
  displayed?.session.isIntact ? displayed : undefined;
