import type { EtcdClient } from "../../etcd/client";

/** The subset of the etcd client that the API server uses. Tests may substitute a fake. */
export type EtcdPort = Pick<EtcdClient, "range" | "txn" | "watchAll" | "grant" | "keepAlive" | "compact">;
