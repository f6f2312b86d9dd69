export type { Noun, Phrase, Phrases, FixedPhrase } from "../../sim/client/phrases";
