/** The upcoming beats if the user does nothing, computed by a cluster that runs ahead. */
import { create } from "zustand";
import type { LookaheadUpdate } from "../../worker/client/client";
import type { CaptionView } from "../../worker/protocol/protocol";

/** Upcoming beats in order, and the time up to which they are known. */
export const useLookahead = create<{ readonly beats: readonly CaptionView[]; readonly until: number }>()(
  () => ({ beats: [], until: 0 }),
);

/** Call when the cluster is replaced. */
export const resetLookahead = (): void => useLookahead.setState(useLookahead.getInitialState());

export const setLookahead = ({ beats, until }: LookaheadUpdate): void =>
  useLookahead.setState({ beats, until });
