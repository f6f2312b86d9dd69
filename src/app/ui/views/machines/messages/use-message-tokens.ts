/** Keeps the tokens for the messages that are sent while the clock runs, or that are in flight while it is paused. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { Leg } from "../../../../../shared/contracts/flights";
import type { MessageView } from "../../../../worker/protocol/protocol";
import { isHeld, playbackOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { onMessages } from "../../../core/scene/messages";
import { isInFlight, withTokensFor, type ShownToken, type TokenSituation } from "./token-choice";

type ClusterState = ReturnType<typeof useCluster.getState>;

/** A beat or a slide draws its own messages. */
function isExplained(state: ClusterState): boolean {
  const { beat, time = 0 } = sceneOf(state) ?? {};
  const isAtBeat = isHeld(state) || (beat && time <= (beat.until ?? beat.at));
  return Boolean(isAtBeat) || (state.pinned !== null && !playbackOf(state).playing);
}

interface MessageTokens {
  readonly tokens: readonly ShownToken[];
  readonly remove: (token: ShownToken) => void;
}

const NONE: readonly never[] = [];

export function useMessageTokens(canDraw: (leg: Leg) => boolean): MessageTokens {
  const [tokens, setTokens] = useState<readonly ShownToken[]>(NONE);
  // Frames may follow each other before React renders. Nearly all change nothing, and must not render.
  const newest = useRef(tokens);
  const show = (next: readonly ShownToken[]): void => {
    if (next !== newest.current) setTokens((newest.current = next));
  };
  const update = useEffectEvent(
    (
      stays: (token: ShownToken) => boolean,
      messages: readonly MessageView[],
      situation: Omit<TokenSituation, "hasRoute">,
    ) => {
      const kept = newest.current.every(stays) ? newest.current : newest.current.filter(stays);
      show(withTokensFor(kept, messages, { ...situation, hasRoute: canDraw }));
    },
  );
  const clear = useEffectEvent(() => show(NONE));
  useEffect(() => {
    let sent: readonly MessageView[] = NONE;
    let inFlight: readonly MessageView[] = NONE;
    let shownTime = -1;
    const stopMessages = onMessages((messages) => {
      sent = messages ? [...sent, ...messages.filter(({ token }) => token)] : NONE;
      if (messages) return;
      inFlight = NONE;
      clear();
    });
    const stopScenes = useCluster.subscribe((state, before) => {
      const time = sceneOf(state)?.time ?? 0;
      const { playing, speed } = playbackOf(state);
      const [fresh, hasMoved] = [sent, time !== shownTime];
      if (fresh.length === 0 && !hasMoved && playing === playbackOf(before).playing) return;
      [sent, shownTime] = [NONE, time];
      inFlight = [...inFlight, ...fresh].filter((one) => isInFlight(one, time));
      const messages = isExplained(state) ? NONE : playing ? fresh : inFlight;
      const isNarrated = playing && state.clock.pace.mode !== "speed";
      const stays = ({ rests, message }: ShownToken): boolean =>
        playing ? !rests : !hasMoved || isInFlight(message, time);
      update(stays, messages, { speed: playing ? speed || 1 : 0, isNarrated });
    });
    return () => {
      stopMessages();
      stopScenes();
    };
  }, []);
  return { tokens, remove: (token) => show(newest.current.filter((one) => one !== token)) };
}
