/** English messages for incidents as homework: the student's page, and the teacher's form and table. */
import { plural } from "./plural";

export const homeworkIncidents = {
  count: (count: number) => plural(count, "incident"),
  done: (count: number, all: number) => `${count} of ${plural(all, "incident")} repaired`,
  ownCatalog: "own catalog",
  notLoaded: "The incidents could not be loaded. Check your connection, and reload the page.",
  student: {
    states: {
      open: "not begun",
      begun: "begun",
      gaveUp: "solution seen, not repaired",
      passed: "repaired",
      passedAfterSolution: "repaired after seeing the solution",
    },
    noMatch: "The catalog has no fault of this level and topic. Ask your teacher for new homework.",
    contents:
      "For each incident, the file has your first answer, the number of hints, and all your commands. " +
      "Your teacher's page repeats them.",
    tooLarge: (number: number) =>
      `The commands of your incidents are too large for a result file. Incident ${number} has the most. ` +
      "Reset its cluster, and repeat only the repair. If that has already passed, tell your teacher.",
    earlierTest: (label: string) =>
      "Your repair passed an earlier test, and stays solved in your progress. The present test is stricter, and " +
      `refuses it. For homework, repair the incident again. Expected: ${label}`,
    solved: "Incidents solved",
    begun: "Incidents begun",
  },
  form: {
    catalog: "Catalog",
    count: "How many",
    addDrawn: "Add random incidents",
    drawnHint: "Each student draws their own numbers.",
    unitHint: "Each student draws their own numbers, with causes that the unit has taught.",
    numbers: "Or the same numbers for everyone",
    addNumbers: "Add these numbers",
    noNumbers: "Enter one or more numbers, such as 4711, 815.",
    ownHint: "For a catalog of your own, drop its file here.",
    leftOut: (titles: string) =>
      `Left out: ${titles}. To add a catalog of your own, drop its file here. It must still have the assigned faults.`,
    readable: "Anyone with the file or link can read the catalog's causes and solutions.",
    ownLink: (title: string) => `Link to your catalog “${title}”`,
  },
  invalidCatalog: (problem: string) => `Not used: this catalog has an error. ${problem}`,
  needsFile:
    "These incidents are not built in. To verify them, drop your own copy of their catalog here, by itself. " +
    "It must have the same title.",
  badLink: "This link does not contain that catalog. It may have been cut off.",
  trust:
    "This page builds each incident, repeats the student's commands, and tests the result. That proves the repair, " +
    "but not which answers the student gave, the number of hints, or that the student worked unaided.",
  states: {
    passed: "passed",
    passedEarlier: "passed an earlier test",
    failed: "failed",
    unfinished: "unfinished",
    unverifiable: "cannot be verified",
    running: "testing…",
    untested: "not tested",
    open: "not begun",
    excluded: "does not count",
  },
  showCauses: "Show the faults",
  causesHidden: "This may be your own result, so the causes of open incidents are hidden.",
  right: "right",
  wrong: "wrong",
  columns: {
    passed: "Repairs passed",
    afterGivingUp: "Repairs after giving up",
    set: "Incidents set",
    incident: "Incident",
    fault: "Fault",
    repair: "Repair",
    reason: "Reason",
    object: "First answer: object",
    field: "First answer: field",
    cause: "First answer",
    named: "Causes named",
    causes: "Causes",
    hints: "Hints",
  },
  reasons: {
    missing: "The result file has no number for this part of the homework.",
    mismatch: "This number is not the assigned one, or has another level, topic or unit.",
    otherFault: "The file has another fault than this number was assigned with.",
    repeated: "This number is repeated.",
    surplus: "The file has more incidents than were assigned.",
    damaged: "The record of this incident is damaged.",
    noRun: "The file has no commands for this incident.",
    otherVersion: "The student had another version of this incident.",
    removedFault: "Your catalog no longer has this fault. Drop the copy that you handed out.",
    otherTest: "The test has changed since, and this part of it fails:",
    otherBuild:
      "It passed in the student's version of Kubarium, says the file, but does not pass in this one.",
  },
  remarks: {
    gaveUp: "Has seen the solution.",
    passedAfterSolution: "Repaired after seeing the solution.",
    claimsPassed: "The file says that the repair passed.",
    claimsFailed: "The file says that the repair had not passed.",
    claimsRight:
      "The file says that the first answer was accepted, but the present catalog does not accept it.",
    renumbered: "Verified against the fault in the file. Your catalog now gives this number another one.",
    sameRun: (number: number) => `This run already counts for incident ${number}.`,
    sameIncident: (number: number) => `Same fault as incident ${number}.`,
    sameCommands: (names: string) => `Same fault and commands as: ${names}.`,
  },
};
export type HomeworkIncidentMessages = typeof homeworkIncidents;
