/** Another object with the name of one that is missing. */
export type Namesake =
  | { readonly type: "bare-pod" }
  | { readonly type: "other-namespace"; readonly namespace: string };
