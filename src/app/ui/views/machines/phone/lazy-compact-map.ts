import { preloadable } from "../../../core/components/preloadable";

export const CompactMap = preloadable(() => import("./compact-map").then((m) => m.CompactMap));
