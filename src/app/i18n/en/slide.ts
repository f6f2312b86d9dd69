/** English messages for a slide, loaded with it. */
export const slide = {
  picture: "The cluster at this step",
  overview: "Show all slides",
  text: "The slide's text",
  yaml: "Fields of the objects at this step",
  command: "A command and its output",
  code: "Code",
  showPicture: "Show the picture",
  enlargeCode: "Enlarge the code",
  nextLines: "Show the next lines",
  changed: "Changed:",
  excerpt: "Excerpt",
  changedSlide: "Changed",
  notFound: (object: string) => `${object} does not exist`,
  notSet: (fields: string) => `not set: ${fields}`,
  noOutput: "(no output)",
  moreLines: (count: number) => (count === 1 ? "… 1 more line" : `… ${count} more lines`),
  moreProblems: (count: number) => (count === 1 ? "… and 1 more problem" : `… and ${count} more problems`),
  chosen: (letter: string) => `Your answer: ${letter}`,
  correct: (letter: string) => `Your answer ${letter} is correct.`,
  homework: {
    hosted: "Open the homework at",
    class:
      "During the class, open this address. Later, add the part from “?” to the address of your own Kubarium.",
    own: "Get Kubarium from your teacher, run npm start in its folder, and add this to the page's address:",
    needsHost: "For a QR code, start with npm run class, or enter an address and press Enter.",
  },
  lab: { reachable: "Open the lab at", own: "For the lab, add this to the address of your Kubarium:" },
  wrong: (letter: string, right: string) => `You chose ${letter}. The correct answer is ${right}.`,
};
export type SlideMessages = typeof slide;
