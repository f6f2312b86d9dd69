import { lazy, type ComponentType } from "react";

/** `React.lazy` for a named export. */
export const lazyComponent = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> => lazy(async () => ({ default: await load() }));
