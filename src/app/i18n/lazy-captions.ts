/** The captions' texts are not part of the first load. Every source of a running cluster's scenes loads them first. */
import { Lazy } from "../../shared/lazy";
import type { formatCaption, formatCaptionLine } from "./captions";
import type { toPublicScene } from "./public-scene";

interface CaptionFormats {
  readonly formatCaption: typeof formatCaption;
  readonly formatCaptionLine: typeof formatCaptionLine;
  readonly toPublicScene: typeof toPublicScene;
}

export const lazyCaptions = new Lazy<CaptionFormats>("the captions; await kubarium.ready");
