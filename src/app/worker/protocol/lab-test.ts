import type { RunRequest } from "../../labs/results";

/** Runs one test of a lab on a fresh cluster, and replies with its `RunOutcome`. Slow, so use a dedicated worker. */
export type LabTestRequest = { readonly t: "test-lab" } & RunRequest;
