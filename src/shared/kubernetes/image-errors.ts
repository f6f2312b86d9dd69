/** The kubelet's waiting reasons for a container without an image (`pkg/kubelet/images/types.go`). */

/** A pull has failed, and will be retried. */
export const isPullError = (reason: string | undefined): boolean =>
  reason === "ErrImagePull" || reason === "ImagePullBackOff";

export const isImageError = (reason: string | undefined): boolean =>
  isPullError(reason) || reason === "ErrImageNeverPull" || reason === "InvalidImageName";
