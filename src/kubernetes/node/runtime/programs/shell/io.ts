/** A text sink. */
export type Output = (text: string) => void;
