/** Texts of the deck. */

export const deck = {
  title: "Deck",
  own: "Your deck",
  edit: "Your decks…",
  present: "Present the deck",
  kept: (position: number) => `Kept as slide ${position} of your deck`,
  keptHint: "To edit or present it, choose Teach → Your decks.",
  tooLarge: "The deck file is too large to open again",
  tooLargeHint: (max: number) =>
    `Kubarium opens files of up to ${max} MiB. Each slide contains its whole session, so delete some slides.`,
  opening: "Opening the slide",
  fromScript: "Opened deck",
  fromOtherTab: (title: string) => `${title} (from another tab)`,
  duplicateTitle: (title: string) => `${title} (copy)`,
  version: (fileName: string, number: number) => `${fileName} (earlier version ${number})`,
  losesCaptions: (title: string, count: number) =>
    `This removes ${count === 1 ? "1 caption" : `${count} captions`} that you wrote on “${title}”. Continue?`,
  notHere: "This browser does not have the deck that the address names",
  notHereHint: "Drop the deck's file on the page to present it.",
  position: (position: number, count: number) => `${position} of ${count}`,
  readPast: "The cluster went on while the command ran, so its output can show a later step.",
  skipped: "skipped",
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
  replay: "Change and replay",
  reset: "Reset",
  resetHint: "Return to this slide as it was written or kept",
  leave: "Exit",
  leaveHint: "Exit the deck, and return to your session",
  end: "This is the last slide of the deck",
  unknownArticle: "This address names no article. These exist:",
  unknownLecture: "This address names no lecture, so the first one opened",
  knownLectures: (names: string) => `After “lecture=”, write one of these: ${names}.`,
  notShown: (title: string) => `Could not show “${title}”`,
  withErrors: (positions: string) => `These slides have errors: ${positions}`,
  withErrorsHint:
    "Their last working version is shown, but only until you reload. Correct them before class.",
  differs: (title: string) => `“${title}” now looks different`,
  differsHint: "Another version of Kubarium kept this slide. Here, its pods have other nodes or states.",
  notStored: "The deck could not be saved in this browser",
  notStoredHint: "Your latest changes exist only in this tab. Download the deck to keep them.",
  images: {
    add: "Add the image",
    description: "Description",
    missing: (name: string) =>
      `The image “${name}” is missing. Drop its file here, or together with the deck.`,
    remote: "Images are not loaded from the web. Save this one, and paste or drop its file here.",
    refused: (name: string) => `The image “${name}” was not added`,
    readOnly: "This deck is read-only. First copy it to your decks.",
    noSlide: "First choose or add a slide.",
    faults: {
      format: "A deck takes only PNG, JPEG, WebP and SVG files.",
      damaged: "The file is incomplete or damaged.",
      complex: "It has too many shapes. Save it as a PNG file.",
      pixels: (width: number, height: number, max: number) =>
        `It has ${width} × ${height} pixels, but at most ${max} million can be scaled down.`,
      large: (size: number, max: number) =>
        `It needs ${size} MB, but an image can have at most ${max} MB. Crop it, or save it as a JPEG file.`,
      deckFull: (max: number, count: number) =>
        `A deck can have at most ${count} images, of ${max} MB in all. Remove some, or split the deck.`,
    },
  },
  errors: {
    damaged: "This deck file is incomplete or damaged. Download or copy it again.",
    foreign: "This file is not a Kubarium deck.",
    newer: (found: number, known: number) =>
      `This deck uses format ${found}, but this Kubarium reads format ${known}. Try a newer version.`,
    refused: "This deck cannot be read. First correct the errors that its editor lists.",
    noAction: "Only a slide after an action has steps.",
    tooMany: (max: number) => `A deck can have at most ${max} slides.`,
    badMoment: (position: number, field: string) =>
      `The field “${field}” of slide ${position} is missing, too long or invalid.`,
    noSuchMoment: (index: string, count: number) =>
      `There is no slide with index ${index}. The first index is 0, and the deck's length is ${count}.`,
  },
};

export type DeckMessages = typeof deck;
