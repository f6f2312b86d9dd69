import type { EnvVar } from "../../runtime/cri/types";

/**
 * Expands `$(NAME)` references, leaving undefined ones unchanged. `$$` escapes a `$`
 * (`third_party/forked/golang/expansion/expand.go`).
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
