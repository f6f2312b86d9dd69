import { Lazy } from "../shared/lazy";
import type { gapOf } from "./gap/gap";
import type { objectsOf } from "./objects/objects";
import type { sequenceOf } from "./sequence/sequence";

interface Diagrams {
  readonly gapOf: typeof gapOf;
  readonly objectsOf: typeof objectsOf;
  readonly sequenceOf: typeof sequenceOf;
}

export const diagrams = new Lazy<Diagrams>("what makes the diagrams");
