/** The services that products put onto nodes. A cluster boots with their names; their code comes late. */
import { world, type InstalledUnit } from "../sim/world";

const units = import.meta.glob<readonly InstalledUnit[]>("../world/*/units.ts", {
  eager: true,
  import: "UNITS",
});

world.units.provide(Object.values(units).flat());
