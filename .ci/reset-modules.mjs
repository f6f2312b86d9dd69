// @ts-check
/** A vitest setup file. The page keeps state in its modules, so each test file gets fresh ones. */
import { vi } from "vitest";

// The prebuilt simulation is not affected, and stays loaded and optimized.
vi.resetModules();
