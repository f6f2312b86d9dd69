/** Re-exports from the core: the in-cluster API client. */
export { podClient, TOKEN } from "../../kubernetes/client/pod-client";
