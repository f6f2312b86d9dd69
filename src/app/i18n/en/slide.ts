/** English messages for a slide, loaded with it. */
export const slide = {
  picture: "The cluster at this step",
  overview: "Show all slides",
  text: "The slide's text",
  yaml: "Fields of the objects at this step",
  command: "A command and its output",
  changed: "Changed:",
  excerpt: "Excerpt",
  notFound: (object: string) => `${object} does not exist`,
  notSet: (fields: string) => `not set: ${fields}`,
  noOutput: "(no output)",
  moreLines: (count: number) => (count === 1 ? "… 1 more line" : `… ${count} more lines`),
  moreProblems: (count: number) => (count === 1 ? "… and 1 more problem" : `… and ${count} more problems`),
  chosen: (letter: string) => `Your answer: ${letter}`,
  correct: (letter: string) => `Your answer ${letter} is correct.`,
  openHomework: "Open the homework at",
  wrong: (letter: string, right: string) => `You chose ${letter}. The correct answer is ${right}.`,
};
export type SlideMessages = typeof slide;
