import type { EnvVar } from "../../runtime/cri/types";

/**
 * `$(NAME)` in commands, arguments and variables (`third_party/forked/golang/expansion/expand.go`): the value of a
 * variable, or itself where there is none. `$$` is one `$`, so that `$$(NAME)` stays as `$(NAME)`.
 */
export function expand(text: string, value: (name: string) => string | undefined): string {
  if (!text.includes("$")) return text;
  return text.replace(/\$(?:\$|\(([^)]*)\))/g, (all: string, name: string | undefined) => {
    return name === undefined ? "$" : (value(name) ?? all);
  });
}

/** Lazily indexes variables by name. */
export function valuesOf(variables: readonly EnvVar[]): () => ReadonlyMap<string, string> {
  let made: ReadonlyMap<string, string> | undefined;
  return () => (made ??= new Map(variables.map(({ name, value }) => [name, value])));
}
