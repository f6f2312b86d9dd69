import type { ApiserverPicture } from "./apiserver-types";
import type { Reader } from "./reader";

export const apiserverReader: Reader<ApiserverPicture> = {
  matters: () => true,
  picture: () => ({ kind: "apiserver" }),
};
