import { pod as english, type PodMessages } from "./en/pod";
import { activeTranslations } from "./text";

export const podMessages = (): PodMessages => activeTranslations?.pod ?? english;
