import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const scheduler: InsideWords["scheduler"] = { idle: spoken("") };
