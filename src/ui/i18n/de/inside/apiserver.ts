import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const apiserver: InsideWords["apiserver"] = { idle: spoken("") };
