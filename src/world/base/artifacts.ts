/** File-only images, mounted as volumes. */
import type { Entry } from "../kit/entry";

export const ARTIFACT: Entry = {
  names: "quay.io/crio/artifact",
  tags: "=v1 v2",
  base: [],
  size: 1024,
  tools: "none",
  files: { "/dir/file": "1\n", "/file": "2\n" },
};
