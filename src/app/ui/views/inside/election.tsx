/** Inside view of an election: the state of each master's instance in its three phases. */
import type { ReactNode } from "react";
import type { ElectionView, InsideView } from "../../../../scene/inside/types";
import { majorityOf } from "../../../../shared/kubernetes/quorum";
import type { CaptionText } from "../../../i18n/captions";
import { text } from "../../../i18n/text";
import { insideMessages } from "../../../i18n/inside";
import type { Drawing } from "./drawing";
import { Squares } from "./lists";
import { chain, formsOf, Picture } from "./picture";
import { Box, Result, StationBox } from "./station";

const PHASES = ["timeout", "election", "outcome"] as const;
type Phase = (typeof PHASES)[number];

const FORMS = formsOf(44, 18);
const LINKS = chain("[data-election]", PHASES.slice(1));

function captionsOf({ host, component }: InsideView, election: ElectionView): Record<Phase, CaptionText> {
  const { captions } = insideMessages().election;
  if (election.kind === "lease")
    return {
      timeout: captions.expired(component),
      election: captions.acquires(host),
      outcome: captions.active(host, component),
    };
  const { kind, votes, members } = election;
  const needed = majorityOf(members);
  return kind === "votes"
    ? {
        timeout: captions.silent,
        election: captions.votes(host, votes, members, needed),
        outcome: captions.leads(host),
      }
    : {
        timeout: captions.minority(votes, members),
        election: captions.tooFew(needed),
        outcome: captions.noLeader,
      };
}

interface PhaseProps {
  readonly phase: Phase;
  readonly election: ElectionView;
  readonly winner: string | undefined;
}

function PhaseBox({ phase, election, winner }: PhaseProps): ReactNode {
  const { election: words } = insideMessages();
  const isLease = election.kind === "lease";
  const roles = isLease ? words.leaseRoles : words.raftRoles;
  return (
    <StationBox id={phase} className="min-w-0 flex-auto in-data-[form~=wide]:flex-1">
      <Result of={phase}>
        {election.instances.map(({ host, isRunning }) => (
          <Box
            key={host}
            surface="zone"
            className="row"
            isFailing={!isRunning}
            isActing={host === winner && phase !== "timeout"}
          >
            <b>{host}</b> {isRunning ? roles[host === winner ? phase : "other"] : text.masters.roles.stopped}
          </Box>
        ))}
        {isLease && <em>{words.holder(phase === "timeout" ? undefined : winner)}</em>}
        {!isLease && phase === "election" && (
          <>
            <Squares count={election.members} lookOf={(at) => (at < election.votes ? "ready" : "missing")} />
            <em>{words.tally(election.votes, majorityOf(election.members))}</em>
          </>
        )}
        {!isLease && phase === "outcome" && <em>{winner ? words.writesSucceed : words.writesFail}</em>}
      </Result>
    </StationBox>
  );
}

export function drawElection(view: InsideView, election: ElectionView): Drawing {
  const captions = captionsOf(view, election);
  const winner = election.kind === "no-quorum" ? undefined : view.host;
  return {
    stations: PHASES.map((id) => {
      const title = insideMessages().election.phases[id];
      return {
        id,
        title,
        term: title,
        state: !winner && id === "outcome" ? "failed" : "done",
        caption: captions[id],
      };
    }),
    idle: captions.outcome,
    picture: (
      <Picture view={view} forms={FORMS} links={LINKS}>
        <div
          className="my-auto flex gap-[1.2em] in-data-[form~=narrow]:flex-col"
          data-election={election.kind}
        >
          {PHASES.map((phase) => (
            <PhaseBox key={phase} phase={phase} election={election} winner={winner} />
          ))}
        </div>
      </Picture>
    ),
  };
}
