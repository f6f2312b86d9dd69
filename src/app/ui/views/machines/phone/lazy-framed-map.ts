import { preloadable } from "../../../core/components/preloadable";

export const FramedMap = preloadable(() => import("./framed-map").then((m) => m.FramedMap));
