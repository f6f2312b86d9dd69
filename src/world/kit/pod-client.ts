/** Re-exports from the core: the in-cluster API client. */
export { podClient, TOKEN } from "../../sim/client/pod-client";
