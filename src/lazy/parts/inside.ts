import { lookInside } from "../../scene/inside/inside";
import { lazyLookInside } from "../../scene/inside/lazy-inside";

lazyLookInside.provide(lookInside);
