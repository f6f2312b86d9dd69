import tailwindcss from "@tailwindcss/vite";
import react from "@vitejs/plugin-react";
import { defineConfig, type TestProjectConfiguration } from "vitest/config";
import { engine } from "./.ci/engine.mjs";
import { pageHtml } from "./.ci/html.mjs";
import { LongestFirst } from "./.ci/longest-first.mjs";
import { noteLibraries, notices } from "./.ci/notices.mjs";
import { offline } from "./.ci/offline.mjs";
import { ready } from "./.ci/ready.mjs";
import { kubernetesSchemas } from "./.ci/schemas.mjs";
import { sites } from "./.ci/sites.mjs";

/** Packages whose code is in the bundles. */
const libraries = new Set<string>();
/** What is in the page of these comes by other ways than imports. */
const OTHERS = [
  "@fontsource-variable/inter",
  "@fontsource-variable/jetbrains-mono",
  "@kubernetes/client-node",
  "tailwindcss",
];

const testsIn = (...folders: string[]): string[] => folders.map((folder) => `src/${folder}/**/*.test.ts`);
/** They run with the base images alone. */
const CORE = testsIn("sim", "scene");
const SIMULATION = testsIn("world", "futures", "shared", "exercises", "worker", "server", "check", "twin");
/** They run the real kubectl, Helm and client libraries. */
const CLIENTS = testsIn("server/clients");
/** What the page teaches: each lesson is played. */
const LESSONS = [...testsIn("lessons"), "src/ui/testing/play.test.ts"];

/** V8 optimizes code and collects garbage on cores that it takes to be idle. Tests leave none idle. */
const V8_FLAGS = [
  "--single-threaded-gc",
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=500",
  "--max-inlined-bytecode-size-cumulative=100",
  // Later versions do not know it.
  ...(process.version.startsWith("v20.") ? ["--interrupt-budget=700000"] : []),
];

/**
 * Tests that run clusters. Many clusters live in one program anyway and share nothing, so files share the loaded
 * simulation: that is large, and fast only once it has run for a while.
 */
function simulated(name: string, include: string[], exclude: string[] = []): TestProjectConfiguration {
  const setupFiles = [include === CORE ? "src/late/base.ts" : "src/late/whole.ts"];
  return { extends: true, test: { name, include, exclude, isolate: false, setupFiles } };
}

export default defineConfig({
  // Any folder of any host will do.
  base: "./",
  plugins: [
    react(),
    tailwindcss(),
    pageHtml(),
    kubernetesSchemas(),
    sites(),
    engine(),
    noteLibraries(libraries),
    notices(libraries, OTHERS),
    offline(),
    ready(),
  ],
  worker: {
    format: "es",
    // As for the page: one file is smaller, and none waits for another.
    rolldownOptions: { output: { codeSplitting: { groups: [{ name: "engine", tags: ["$initial"] }] } } },
    plugins: () => [kubernetesSchemas(), sites(), engine(), noteLibraries(libraries)],
  },
  build: {
    target: "es2022",
    rolldownOptions: {
      input: { index: "index.html", "service-worker": "src/ui/app/service-worker.ts" },
      output: {
        // What is needed at once comes as one file: many small ones wait for each other on a slow line.
        codeSplitting: {
          groups: [{ name: "page", tags: ["$initial"], test: /^(?!.*\/service-worker\.ts$)/ }],
        },
        entryFileNames: ({ name }) => (name === "service-worker" ? "[name].js" : "assets/[name]-[hash].js"),
      },
    },
  },
  test: {
    environment: "node",
    // What is slow is measured elsewhere: a busy machine fails no test.
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: "100%",
    execArgv: V8_FLAGS,
    sequence: { sequencer: LongestFirst },
    projects: [
      simulated("core", CORE),
      simulated("simulation", SIMULATION, CLIENTS),
      simulated("clients", CLIENTS),
      simulated("lessons", LESSONS),
      // Each file has modules of its own here: the page keeps its state in them, and tests put others in their place.
      {
        extends: true,
        test: {
          name: "page",
          include: ["src/**/*.test.ts", ".ci/**/*.test.ts"],
          exclude: [...CORE, ...SIMULATION, ...LESSONS],
        },
      },
    ],
  },
});
