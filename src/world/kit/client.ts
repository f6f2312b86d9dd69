/** Re-exports from the core: API clients and informers. */
export { EventRecorder, objectRef } from "../../kubernetes/client/event-recorder";
export { Informer } from "../../kubernetes/client/informer";
export { InformerFactory } from "../../kubernetes/client/informer-factory";
export { backendRefusal, type ExternalNamePolicy } from "../../kubernetes/api/objects/external-name";
export { classProblem, startedControllers, type ClassOptions } from "../../kubernetes/client/ingress-classes";
export { LeaderElector } from "../../kubernetes/client/leader-election";
export { Provisioner, type ProvisionRequest, type VolumeBackend } from "../../kubernetes/client/provisioner";
export { ExponentialLimiter } from "../../kubernetes/client/rate-limiter";
export { resourcePath, RestClient } from "../../kubernetes/client/rest-client";
export { isAlreadyExists, isNotFound } from "../../kubernetes/client/transport-error";
export { WorkQueue } from "../../kubernetes/client/work-queue";
