import type { ObjectsWords } from "../en/objects";

export const objects: ObjectsWords = {};
