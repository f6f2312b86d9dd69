/** The container images of all products, which users' pods run. */
import { world } from "../../sim/world";
import { registriesOf, type ImagesModule } from "../../world/base/registries";

const products = import.meta.glob<ImagesModule>("../../world/*/images.ts", { eager: true });

world.images.provide(registriesOf(Object.values(products)));
