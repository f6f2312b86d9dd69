export interface EtcdPicture {
  readonly kind: "etcd";
}
