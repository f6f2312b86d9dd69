import { compareCodePoints } from "./compare";

/** The order in which kubectl walks a folder: by the bytes of each part. */
export const compareFileNames = (a: string, b: string): number =>
  compareCodePoints(a.replaceAll("/", "\0"), b.replaceAll("/", "\0"));
