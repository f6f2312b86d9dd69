import { lookInside } from "../../scene/inside/inside";
import { lazyLookInside } from "../../scene/inside/visitor";

lazyLookInside.provide(lookInside);
