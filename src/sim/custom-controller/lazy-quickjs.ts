import { Lazy } from "../../shared/lazy";

export type WasmImports = Record<string, Record<string, (...args: number[]) => number>>;

/** Instantiates the WebAssembly module of quickjs-wasi synchronously, and returns its exports. */
export const instantiateQuickJs = new Lazy<(imports: WasmImports) => unknown>("the JavaScript sandbox");
