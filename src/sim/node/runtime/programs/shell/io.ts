/** Where text goes. */
export type Output = (text: string) => void;
