/** Tools that redact addresses leave image names that the kubelet rejects, such as `***HIDDEN***:5000/shop`. */
import { parseImageReference } from "../../../shared/kubernetes/image-reference";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { isPodReady } from "../../../kubernetes/api/objects/meta";
import type { Container } from "../../../kubernetes/api/types";
import { titleOf, type Repair } from "./twin-draft";
import { containersOf, templateOf, withTemplate } from "./templates";

/** An image that was running had a valid name, so build one from the remaining words. */
export const renameRedactedImages: Repair = (cluster) => {
  const ran = cluster.of(pods).flatMap((pod) => (isPodReady(pod) ? containersOf(pod.spec) : []));
  const invalid = new Set(
    ran.map(({ image }) => image).filter((image) => parseImageReference(image ?? "") === undefined),
  );
  const renamed = (container: Container): Container => {
    if (!invalid.has(container.image)) return container;
    const words = container.image?.toLowerCase().match(/[a-z\d]+/g) ?? ["image"];
    return { ...container, image: `redacted.example/${words.join("-")}` };
  };
  const put = cluster.all.flatMap((object) => {
    const template = templateOf(object);
    if (!template?.spec || !containersOf(template.spec).some(({ image }) => invalid.has(image))) return [];
    const { containers, initContainers } = template.spec;
    const spec = {
      ...template.spec,
      containers: containers.map(renamed),
      ...(initContainers && { initContainers: initContainers.map(renamed) }),
    };
    return withTemplate(object, { ...template, spec });
  });
  return { put, guesses: { imagesRenamed: put.map(titleOf) } };
};
