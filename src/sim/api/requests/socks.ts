/** SOCKS: the first request on a connection says where all others go. */
import { isRecord } from "../../../shared/record";

export interface Destination {
  readonly host: string;
  readonly port: number;
}

export interface SocksRequest {
  readonly socks: Destination;
}

export interface SocksAnswer {
  /** Why the destination was not reached. */
  readonly problem?: string;
}

export const isSocksRequest = (request: unknown): request is SocksRequest =>
  isRecord(request) && isRecord(request["socks"]);
