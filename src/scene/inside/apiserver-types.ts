export interface ApiserverPicture {
  readonly kind: "apiserver";
}
