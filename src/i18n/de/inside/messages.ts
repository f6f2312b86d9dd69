import type { InsideMessages } from "../../en/inside/messages";
import { apiserver } from "./apiserver";
import { controller } from "./controller";
import { etcd } from "./etcd";
import { faults } from "./faults";
import { frame } from "./frame";
import { kubelet } from "./kubelet";
import { proxy } from "./proxy";
import { scheduler } from "./scheduler";
import { tour } from "./tour";

export const inside: InsideMessages = {
  apiserver,
  controller,
  etcd,
  frame,
  faults,
  kubelet,
  proxy,
  scheduler,
  tour,
};
