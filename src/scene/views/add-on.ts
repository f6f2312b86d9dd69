import { imageOf, TEACHING, worldImages } from "../../kubernetes/node/runtime/known-images";
import type { WorkloadView } from "../model/workloads";
import { parseImageReference } from "../../shared/kubernetes/image-reference";

const isProductThatCallsApi = (image: string): boolean =>
  parseImageReference(image)?.repository.startsWith(TEACHING) === false &&
  imageOf({ image })?.callsApi === true;

/** True for a product that works with the API from a namespace of its own. */
export const isAddOn = ({ system, namespace, images }: WorkloadView): boolean =>
  !system &&
  namespace !== "default" &&
  worldImages.ifLoaded !== undefined &&
  images.some(isProductThatCallsApi);
