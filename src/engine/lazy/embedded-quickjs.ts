/** Embeds QuickJS in the bundle, so that programs need no file or package at run time. Compiles it on first use. */
import base64 from "virtual:quickjs";
import { instantiateQuickJs } from "../../cluster/custom-controller/lazy-quickjs";
import { decodeLeniently } from "../../shared/encoding/base64";

const compile = (): WebAssembly.Module => new WebAssembly.Module(decodeLeniently(base64)!);

let compiled: WebAssembly.Module | undefined;

instantiateQuickJs.provide((imports) => new WebAssembly.Instance((compiled ??= compile()), imports).exports);
