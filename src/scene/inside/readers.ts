import { COMPONENTS, isComponent, type PictureKind } from "../../shared/contracts/components";
import type { Round } from "../../sim/kernel/round";
import { apiserverReader } from "./apiserver";
import { controllerReader } from "./controller";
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

/** undefined for a program in a pod that uses the same code as a component. */
export const readerOf = ({ process: { name } }: Round): Reader<InsidePicture> | undefined =>
  isComponent(name) ? READERS[COMPONENTS[name]] : undefined;

export const isSignificantRound = (round: Round): boolean => readerOf(round)?.matters(round) === true;
