import { controllerStatusOf } from "../../scene/inside/custom-status";
import { lookInside } from "../../scene/inside/inside";
import { lazyControllerStatus, lazyLookInside } from "../../scene/inside/lazy-inside";

lazyLookInside.provide(lookInside);
lazyControllerStatus.provide(controllerStatusOf);
