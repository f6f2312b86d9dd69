import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const proxy: InsideWords["proxy"] = { idle: spoken("") };
