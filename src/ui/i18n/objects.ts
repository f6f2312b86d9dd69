import { objects as english, type ObjectsWords } from "./en/objects";
import { foreign } from "./text";

export const objectsWords = (): ObjectsWords => foreign?.objects ?? english;
