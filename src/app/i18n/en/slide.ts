/** English messages for a slide, loaded with it. */
export const slide = {
  picture: "The cluster at this step",
  overview: "Show all slides",
  chosen: (letter: string) => `Your answer: ${letter}`,
  correct: (letter: string) => `Your answer ${letter} is correct.`,
  wrong: (letter: string, right: string) => `You chose ${letter}. The correct answer is ${right}.`,
};
export type SlideMessages = typeof slide;
