/** The command-line tools of all products, besides kubectl. */
import { world, type Tool } from "../../../machine/world";
import type { Release } from "../../../world/kit/releases";

interface ToolsModule {
  readonly TOOLS?: Readonly<Record<string, Tool>>;
  readonly RELEASES?: readonly Release[];
}

export const products = Object.values(
  import.meta.glob<ToolsModule>("../../../world/*/tools.ts", { eager: true }),
);

world.tools.provide(new Map(products.flatMap(({ TOOLS = {} }) => Object.entries(TOOLS))));
