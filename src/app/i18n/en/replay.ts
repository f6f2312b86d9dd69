/** English messages for **Change and replay**, loaded with its dialog. */
export const replay = {
  editor: "The slide's manifests and commands",
  blocks: {
    cluster: "The cluster",
    setup: "Before the slide opens",
    do: "On the slide",
  },
  hint: "Change a value. The deck stays as it is.",
  play: "Replay",
  cancel: "Cancel",
  running: "Running the changed slide…",
  starting: "Starting its cluster",
  simulated: (span: string) => `${span} simulated`,
  recording: "Recording its steps",
  notPlayed: (reason: string) => `The slide cannot be replayed. ${reason}`,
  outside: "This line is outside the slide's moves. Write it below one of the labels.",
  rejected: (reason: string) => (reason ? `This fails: ${reason}` : "This fails without a message."),
  noValue: (name: string) => `The slide needs {${name}}, but after your change there is none.`,
  reordered: "another order",
  starts: (changes: string) => `The slide plays again, with ${changes}.`,
  startsMore: "Its captions now come from the simulation.",
  ran: (span: string) => `${span} ago, you ran this command:`,
  quiet: (span: string) => `${span} after the start, nothing new has been reported.`,
  timing: (span: string, written: string) => `After ${span}; before the change, after ${written}.`,
  missing: (span: string) => `After the change, this does not happen within ${span}:`,
  failed: "After the change, a move of the slide fails:",
  notes: "This slide was changed, so its notes may be false. Reset returns to the written slide.",
};

export type ReplayMessages = typeof replay;
