import { describe, expect, it } from "vitest";
import "../../../../engine/lazy/whole";
import { findImage } from "../../../../kubernetes/node/runtime/known-images";
import { parseImageReference } from "../../../../shared/kubernetes/image-reference";
import { text } from "../../../i18n/text";
import { imageChoices } from "./images";

const exists = (image: string): boolean => {
  const reference = parseImageReference(image);
  return reference !== undefined && findImage(reference) !== undefined;
};

describe("image suggestions", () => {
  it.each(["kubarium/web:1.0", "nginx:1.27", "registry.k8s.io/coredns/coredns:v1.13.1"])(
    "suggests only existing images for %s, except the one labeled as missing",
    (current) => {
      const choices = imageChoices({ images: [current] });
      expect(choices).toHaveLength(4);
      for (const { value, note } of choices) expect(exists(value), value).toBe(note !== text.images.missing);
    },
  );

  it("suggests the next version first if the tag is numeric", () => {
    expect(imageChoices({ images: ["kubarium/web:1.0"] })[0]?.value).toBe("kubarium/web:2.0");
    expect(imageChoices({ images: ["localhost:5000/web"] })).toHaveLength(3);
  });
});
