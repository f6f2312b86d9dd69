import {
  COMPONENTS,
  isComponent,
  USER_CONTROLLER,
  type InsideComponent,
  type PictureKind,
} from "../../shared/contracts/components";
import { CONTROLLER_LOOP } from "../../shared/contracts/controller";
import type { Round } from "../../machine/kernel/round";
import { apiserverReader } from "./apiserver";
import { controllerReader } from "./controller";
import { customReader } from "./custom";
import { etcdReader } from "./etcd";
import { kubeletReader } from "./kubelet";
import { proxyReader } from "./proxy";
import type { Reader } from "./reader";
import { schedulerReader } from "./scheduler";
import type { InsidePicture } from "./types";

export const READERS: Readonly<Record<PictureKind, Reader<InsidePicture>>> = {
  apiserver: apiserverReader,
  controller: controllerReader,
  etcd: etcdReader,
  kubelet: kubeletReader,
  proxy: proxyReader,
  scheduler: schedulerReader,
};

/** Returns undefined for a pod's program that only shares its code with a component. */
export function componentOf({ process: { name }, loop }: Round): InsideComponent | undefined {
  if (loop === CONTROLLER_LOOP) return USER_CONTROLLER;
  return isComponent(name) ? name : undefined;
}

export function readerOf(round: Round): Reader<InsidePicture> | undefined {
  const component = componentOf(round);
  return component === USER_CONTROLLER ? customReader : component && READERS[COMPONENTS[component]];
}

export const isSignificantRound = (round: Round): boolean => readerOf(round)?.matters(round) === true;
