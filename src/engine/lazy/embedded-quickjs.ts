/** Embeds QuickJS in the bundle, so that programs need no file or package at run time. Compiles it on first use. */
import base64 from "virtual:quickjs";
import { instantiateQuickJs } from "../../cluster/custom-controller/lazy-quickjs";

function compile(): WebAssembly.Module {
  const binary = atob(base64);
  return new WebAssembly.Module(new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i)));
}

let compiled: WebAssembly.Module | undefined;

instantiateQuickJs.provide((imports) => new WebAssembly.Instance((compiled ??= compile()), imports).exports);
