import { traffic as english, type TrafficMessages } from "./en/traffic";
import { activeTranslations } from "./text";

export const trafficMessages = (): TrafficMessages => activeTranslations?.traffic ?? english;
