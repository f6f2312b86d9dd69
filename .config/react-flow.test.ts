import { build, type Plugin } from "vite";
import { expect, it } from "vitest";
import { trimReactFlow } from "./react-flow.mjs";

/** The code of a page that imports only the graph. */
async function bundleWith(...plugins: Plugin[]): Promise<string> {
  let code = "";
  const page: Plugin = {
    name: "page",
    resolveId: { filter: { id: /^page$/ }, handler: (id) => id },
    load: {
      filter: { id: /^page$/ },
      handler: () => 'import { ReactFlow } from "@xyflow/react"; use(ReactFlow);',
    },
    renderChunk: (chunk) => void (code += chunk),
  };
  await build({
    configFile: false,
    logLevel: "silent",
    plugins: [page, ...plugins],
    build: { write: false, minify: false, rolldownOptions: { input: "page" } },
  });
  return code;
}

const PARTS = ["pane", "minimap-svg", "controls-zoomin", "resize-control"];
const partsIn = (code: string): string[] => PARTS.filter((name) => code.includes(`react-flow__${name}`));

it("drops the components of React Flow that a page does not import", async () => {
  expect(partsIn(await bundleWith(trimReactFlow()))).toEqual(["pane"]);
});

it("is still needed for the installed version", async () => {
  expect(partsIn(await bundleWith())).toEqual(PARTS);
});
