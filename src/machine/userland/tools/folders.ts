import { resolvePath } from "../../../shared/text/path";
import type { ShellIo } from "../shell/shell-io";

/** Walks a directory tree in preorder, up to 100,000 entries. */
export function* below(io: ShellIo, path: string): Generator<string> {
  const open = [path];
  for (let n = 0; n < 100_000; n++) {
    const next = open.pop();
    if (next === undefined) return;
    yield next;
    const isLink = next !== path && io.files.linkAt?.(next) !== undefined;
    const names = isLink ? [] : (io.files.list(next) ?? []);
    for (const name of names.toReversed()) open.push(resolvePath(next, name));
  }
}
