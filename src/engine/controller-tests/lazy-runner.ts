import { Lazy } from "../../shared/lazy";
import type { runControllerTest } from "./runner/run-test";

export const lazyTestRunner = new Lazy<typeof runControllerTest>("the controller tests");
