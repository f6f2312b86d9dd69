/** SOCKS: the first request on a connection names the destination of all later ones. */
import { isRecord } from "../../../shared/data/record";

export interface Destination {
  readonly host: string;
  readonly port: number;
}

export interface SocksRequest {
  readonly socks: Destination;
}

export interface SocksResponse {
  /** Why the destination was not reached. */
  readonly problem?: string;
  /** The destination's certificate, present on success. */
  readonly certificate?: unknown;
}

export const isSocksRequest = (request: unknown): request is SocksRequest =>
  isRecord(request) && isRecord(request["socks"]);

/** Whether the response shows that the proxy reached the destination. */
export const isOpened = (response: unknown): boolean => isRecord(response) && "certificate" in response;
