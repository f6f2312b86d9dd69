export interface ProxyPicture {
  readonly kind: "proxy";
}
