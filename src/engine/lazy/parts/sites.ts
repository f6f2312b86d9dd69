/** The contents of the simulated internet. */
import texts from "virtual:sites";
import { world } from "../../../machine/world";
import { internetOf } from "../../../world/base/internet";
import type { Mirror } from "../../../world/kit/releases";
import { products } from "./tools";

const mirrors = import.meta.glob<readonly Mirror[]>("../../../world/*/mirrors.ts", {
  eager: true,
  import: "MIRRORS",
});
const releases = products.flatMap(({ RELEASES = [] }) => RELEASES);

world.sites.provide(internetOf({ texts, releases, mirrors: Object.values(mirrors).flat() }));
