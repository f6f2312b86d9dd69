/** Importing this module fills `lazyCaptions`. */
import { formatCaption, formatCaptionLine } from "./captions";
import { lazyCaptions } from "./lazy-captions";
import { toPublicScene } from "./public-scene";

lazyCaptions.provide({ formatCaption, formatCaptionLine, toPublicScene });
