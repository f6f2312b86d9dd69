/** Static file serving. */
import { percentDecode, resolvePath } from "./shared";
import { FileError, type Folders } from "./shell";

/** The result of resolving a URL path to a file. */
export type Found =
  | { readonly kind: "page"; readonly path: string; readonly text: string; readonly type: string | undefined }
  | { readonly kind: "folder"; readonly path: string }
  /** The path is a directory but has no trailing slash. */
  | { readonly kind: "slash" }
  | { readonly kind: "forbidden" }
  | { readonly kind: "nothing" };

export const TYPES: Readonly<Record<string, string>> = {
  html: "text/html",
  htm: "text/html",
  css: "text/css",
  js: "application/javascript",
  json: "application/json",
  txt: "text/plain",
  xml: "text/xml",
  svg: "image/svg+xml",
  png: "image/png",
  jpg: "image/jpeg",
  ico: "image/x-icon",
};

/** Resolves a URL path under a document root. */
export function findPage(files: Folders, root: string, address: string, index: readonly string[]): Found {
  const path = resolvePath("/", root + resolvePath("/", percentDecode(address)));
  if (files.isFolder(path)) {
    if (!address.endsWith("/")) return { kind: "slash" };
    const name = index.find((n) => files.isFile(resolvePath(path, n)));
    return name === undefined ? { kind: "folder", path } : read(files, resolvePath(path, name));
  }
  return files.isFile(path) && !address.endsWith("/") ? read(files, path) : { kind: "nothing" };
}

function read(files: Folders, path: string): Found {
  try {
    const text = files.read(path) ?? "";
    return { kind: "page", path, text, type: TYPES[path.slice(path.lastIndexOf(".") + 1)] };
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
    return { kind: "forbidden" };
  }
}

/** FastCGI is simulated over HTTP. This header marks such a request and names its script. */
export const SCRIPT_HEADER = "fastcgi-script-filename";
