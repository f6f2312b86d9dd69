import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const kubelet: InsideWords["kubelet"] = { idle: spoken("") };
