import { preloadable } from "../../../core/components/preloadable";

export const Placement = preloadable(() => import("./picture").then((m) => m.Picture));
