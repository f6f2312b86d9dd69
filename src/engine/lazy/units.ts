/** Product data needed at boot: traits and service names. The products' code loads lazily. */
import { world, type InstalledUnit, type Traits } from "../../machine/world";

const units = import.meta.glob<readonly InstalledUnit[]>("../../world/*/units.ts", {
  eager: true,
  import: "UNITS",
});
const traits = import.meta.glob<Traits>("../../world/*/traits.ts", { eager: true, import: "TRAITS" });

world.traits.provide(Object.values(traits));
world.units.provide(Object.values(units).flat());
