export interface ControllerPicture {
  readonly kind: "controller";
}
