import { faults as english, type FaultWords } from "./en/faults";
import { foreign } from "./text";

export const faultWords = (): FaultWords => foreign?.faults ?? english;
