export type { Noun, Phrase, Phrases, FixedPhrase } from "../../kubernetes/client/phrases";
