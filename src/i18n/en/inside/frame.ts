/** English messages shared by all inside views. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const frame = {
  label: "Inside a component",
  machines: "Machines",
  map: "The same component on other machines",
  on: (component: string, host: string) => `${component} on ${host}`,
  stations: "The steps of this round",
  previous: "Previous step",
  next: "Next step",
  release: "Last action",
  toLeader: "Open the leader",
  goThere: "Go there",
  atStart: "at start",
  more: (count: number) => `${count} more`,
  details: "Details",
  allFromHere: "all that it knows of the cluster comes from here",
  standby: (leader: string) =>
    markedCaption(
      "This one is a *standby*. It only asks for the lease.",
      leader === ""
        ? "Nobody leads now. The first to get the lease starts to work."
        : `The lease names ${leader}. Only its holder works.`,
    ),
  stopped: (component: string, _host: string) =>
    markedCaption(`${component} *does not run*.`, "The picture shows what it did last."),
  "no-power": (_component: string, host: string) =>
    markedCaption(`${host} has *no power*.`, "The picture shows what happened here last."),
  frozen: (component: string, _host: string) =>
    markedCaption(`${component} *hangs*.`, "Its process is there, and does nothing."),
  absent: (component: string, host: string) => markedCaption(`There is *no ${component}* on ${host}.`),
  stale: (seconds: number, missed: number) =>
    markedCaption(
      `Its own copy of the cluster is *${seconds} s out of date*.`,
      `Its watch has missed ${plural(missed, "change")} since then. It goes on with what it heard last.`,
    ),
  forgotten: markedCaption(
    "This round is *not kept* any more.",
    "Each loop keeps its newest 64 rounds. Go to that moment to see it again.",
  ),
  awaits: (component: string) =>
    markedCaption(
      `This is *${component}* from the inside.`,
      "Its steps fill in as soon as your action reaches it.",
    ),
  meanwhile: "Its work is done. Now the other components do theirs…",
  noRound: markedCaption(
    "*No single round* is behind that sentence.",
    "It tells what happened around the loops. Their own work is in the list.",
  ),
  noTrail: "No component has acted on it yet.",
};
