import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const controller: InsideWords["controller"] = { idle: spoken("") };
