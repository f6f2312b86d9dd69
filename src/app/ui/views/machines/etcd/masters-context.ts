import { createContext } from "react";
import type { MastersState } from "./masters-state";

/** Undefined outside the large map, while the actual state is hidden, and for a cluster whose etcd is unknown. */
export const MastersContext = createContext<MastersState | undefined>(undefined);
