import { controllerResultOf } from "../../scene/inside/custom-result";
import { controllerStatusOf } from "../../scene/inside/custom-status";
import { lookInside } from "../../scene/inside/inside";
import { lazyControllerResult, lazyControllerStatus, lazyLookInside } from "../../scene/inside/lazy-inside";

lazyLookInside.provide(lookInside);
lazyControllerStatus.provide(controllerStatusOf);
lazyControllerResult.provide(controllerResultOf);
