import type { InsideWords } from "../../en/inside/words";
import { spoken } from "../../spoken";

export const etcd: InsideWords["etcd"] = { idle: spoken("") };
