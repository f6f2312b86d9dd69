import { faults as english, type FaultMessages } from "./en/faults";
import { activeTranslations } from "./text";

export const faultMessages = (): FaultMessages => activeTranslations?.faults ?? english;
