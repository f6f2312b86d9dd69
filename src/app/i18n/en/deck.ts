/** Texts of the deck. */

export const deck = {
  title: "Deck",
  own: "Your deck",
  edit: "Edit the deck",
  present: "Present the deck",
  close: "Close the deck panel",
  empty:
    "A deck is a sequence of slides that you present with a clicker. Set up a situation and a view, " +
    "then choose “Keep as a slide”.",
  kept: (position: number) => `Kept as slide ${position} of your deck`,
  keptHint: "To rename or present it, choose Teach → Edit the deck.",
  removeSteps: "Remove its steps",
  playsHint: "The slide opens before its action, and each press shows the next step",
  sentences: { title: "Text on the slide", sentence: "Main sentence", more: "Second, smaller line" },
  show: (position: number, title: string) => `Show slide ${position}: ${title}`,
  titleOf: (position: number) => `Title of slide ${position}`,
  notes: "Speaker notes",
  notesHint: "The teacher's console shows these notes.",
  up: "Move up",
  down: "Move down",
  replace: "Replace with what is displayed",
  delete: "Delete",
  deleted: (title: string) => `Deleted “${title}”`,
  replaced: (title: string) => `Replaced “${title}”`,
  lostCaptions: (count: number): string =>
    `${count === 1 ? "1 written caption was" : `${count} written captions were`} removed with its steps.`,
  undo: "Undo",
  export: "Export…",
  download: "Download deck file",
  tooLarge: "The deck file is too large to open again",
  tooLargeHint: (max: number) =>
    `Kubarium opens files of up to ${max} MiB. Each slide contains its whole session, so delete some slides.`,
  opening: "Opening the slide",
  open: "Open a file…",
  add: "Copy to your deck",
  choose: "Choose a deck",
  fromScript: "Opened deck",
  beforeSharing: "Check this deck before you share it.",
  position: (position: number, count: number) => `${position} of ${count}`,
  overview: {
    title: "Go to a slide",
    hint: "On any slide, you can also type a number and press Enter.",
    jump: (digits: string) => `Press Enter for slide ${digits}`,
  },
  previous: "Previous slide",
  next: "Next slide",
  slide: {
    previous: "Previous step",
    next: "Next step",
    caption: "Caption",
    later: (span: string) => `${span} later`,
    served: "Users are served",
    right: "Correct answer:",
    votes: (count: number): string => (count === 1 ? "1 vote" : `${count} votes`),
  },
  reset: "Reset",
  resetHint: "Return to this slide as it was kept",
  leave: "Exit",
  leaveHint: "Exit the deck, and return to your session",
  end: "This is the last slide of the deck",
  notShown: (title: string) => `Could not show “${title}”`,
  differs: (title: string) => `“${title}” now looks different`,
  differsHint: "Another version of Kubarium kept this slide. Here, its pods have other nodes or states.",
  notStored: "The deck could not be saved in this browser",
  notStoredHint: "Your latest changes exist only in this tab. Download the deck to keep them.",
  errors: {
    storageFull: "Its storage is full.",
    damaged: "This deck file is incomplete or damaged. Download or copy it again.",
    foreign: "This file is not a Kubarium deck.",
    newer: (found: number, known: number) =>
      `This deck uses format ${found}, but this Kubarium reads format ${known}. Try a newer version.`,
    noAction: "Only a slide after an action has steps.",
    tooMany: (max: number) => `A deck can have at most ${max} slides.`,
    badMoment: (position: number, field: string) =>
      `The field “${field}” of slide ${position} is missing, too long or invalid.`,
    noSuchMoment: (index: string, count: number) =>
      `There is no slide with index ${index}. The first index is 0, and the deck's length is ${count}.`,
  },
};

export type DeckMessages = typeof deck;
