import { controllerResultOf } from "../../../scene/inside/custom-result";
import { controllerStatusOf } from "../../../scene/inside/custom-status";
import { lookInside } from "../../../scene/inside/inside";
import {
  lazyControllerResult,
  lazyControllerStatus,
  lazyLookInside,
  lazyPodDetail,
} from "../../../scene/inside/lazy-inside";
import { podDetailOf } from "../../../scene/pod/pod-detail";

lazyLookInside.provide(lookInside);
lazyControllerStatus.provide(controllerStatusOf);
lazyControllerResult.provide(controllerResultOf);
lazyPodDetail.provide(podDetailOf);
