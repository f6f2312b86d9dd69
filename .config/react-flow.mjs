// @ts-check
/** Lets the bundler drop the parts of React Flow that the page does not use, such as its minimap. */

/**
 * The package is one minified file. The bundler keeps each component in it that is given a `displayName` or is passed
 * to `memo`, since either might have a side effect.
 * @param {string} code @returns {string}
 */
function markComponentsPure(code) {
  const memo = /\bmemo as ([\w$]+)/.exec(code)?.[1];
  return code
    .replaceAll(/[\w$]+\.displayName=`\w+`;/g, ";")
    .replaceAll(`=${memo}(`, () => `=/* @__PURE__ */${memo}(`);
}

/** @returns {import("vite").Plugin} */
export function trimReactFlow() {
  return {
    name: "kubarium:trim-react-flow",
    apply: "build",
    // The first is a polyfill of the second, for React 18.
    config: () => ({ resolve: { alias: { "react-compiler-runtime": "react/compiler-runtime" } } }),
    transform: { filter: { id: /\/@xyflow\/react\/dist\/index\.js$/ }, handler: markComponentsPure },
  };
}
