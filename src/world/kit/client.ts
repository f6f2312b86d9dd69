/** Re-exports from the core: API clients and informers. */
export { EventRecorder, objectRef } from "../../sim/client/event-recorder";
export { Informer } from "../../sim/client/informer";
export { InformerFactory } from "../../sim/client/informer-factory";
export { classProblem, startedControllers, type ClassOptions } from "../../sim/client/ingress-classes";
export { LeaderElector } from "../../sim/client/leader-election";
export { Provisioner, type ProvisionRequest, type VolumeBackend } from "../../sim/client/provisioner";
export { ExponentialLimiter } from "../../sim/client/rate-limiter";
export { resourcePath, RestClient } from "../../sim/client/rest-client";
export { isAlreadyExists, isNotFound } from "../../sim/client/transport-error";
export { WorkQueue } from "../../sim/client/work-queue";
