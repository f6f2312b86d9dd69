export interface KubeletPicture {
  readonly kind: "kubelet";
}
