export type { Noun, Phrase, Phrases, Saying } from "../sim/client/phrases";
