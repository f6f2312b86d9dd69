/**
 * WebSocket protocol between the bridge, which real clients connect to, and the cluster in a tab. Messages to the
 * tab are JSON. Messages from the tab are a JSON header line followed by the payload, so long lists can be forwarded
 * without parsing.
 */
import type { ClassOffer } from "../../../shared/contracts/class-offer";
import type { Command, HttpRequestSpec } from "../../../cluster/commands";

/** Path of the bridge on the page's server. */
export const BRIDGE_PATH = "/bridge";
/** Name of the meta tag by which a server announces its bridge. */
export const BRIDGE_META = "kubarium-bridge";
/** Fragment parameter (`#key=KEY`) with the single-use key, in the URL that the server prints. */
export const KEY_NAME = "key";
/** Header in which the page sends the key. */
export const KEY_HEADER = "kubarium-key";

/** Path of the twin that the server was started with. It can be fetched once, with the secret from the URL. */
export const TWIN_PATH = "/twin";
export const TWIN_NAME = "twin";

export type ToTab =
  /** The first message. A program that later takes over the port lacks the proof, so the tab sends it nothing. */
  | { readonly t: "hello"; readonly proof: string }
  /** A client's request. Later messages refer to it by `id`. */
  | { readonly t: "open"; readonly id: number; readonly request: HttpRequestSpec }
  | {
      readonly t: "input";
      readonly id: number;
      readonly input: Extract<Command, { type: "http-input" }>["input"];
    }
  | { readonly t: "cancel"; readonly id: number }
  /** Whether this tab receives requests. The most recently focused tab does. */
  | { readonly t: "active"; readonly active: boolean };

/** Payload encoding; bytes are in base64. */
export type PayloadForm = "json" | "text" | "bytes" | "none";

export type FromTab =
  | {
      readonly t: "answer";
      readonly id: number;
      /** HTTP status, or 0 with the reason in `error`. */
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly error: string;
      /** Items follow. */
      readonly more: boolean;
      readonly form: PayloadForm;
      /** The cluster's time, in virtual microseconds. */
      readonly time: number;
    }
  | { readonly t: "item"; readonly id: number; readonly form: PayloadForm; readonly time: number }
  | { readonly t: "end"; readonly id: number; readonly error: string }
  /** The tab has gained focus. */
  | { readonly t: "focus" };

/** The response from `BRIDGE_PATH` to a valid key. All tabs of a browser share it. */
export interface BridgeOffer {
  /** Authenticates the tab to the server, for the WebSocket at `BRIDGE_PATH`/tab. */
  readonly token: string;
  /** Authenticates the server to the tab. */
  readonly proof: string;
  /** One line to paste into a shell, after which kubectl and others reach the cluster. */
  readonly commands: { readonly sh: string; readonly powershell: string };
  /** Present if this page can lead a class. */
  readonly class?: ClassOffer;
}

/** `isLost`: this tab was connected before. The page adds it. */
export type BridgeState =
  /** The page's server has no bridge. */
  | { readonly status: "none" }
  /** This browser has no key, or only one from an earlier server. */
  | { readonly status: "locked"; readonly isLost?: true }
  /** Not connected yet, or reconnecting. */
  | { readonly status: "connecting"; readonly isLost?: true }
  | {
      readonly status: "connected";
      readonly commands: BridgeOffer["commands"];
      /** True if this tab receives requests. */
      readonly active: boolean;
    };

export function encodeFromTab(message: FromTab, payload = ""): string {
  return `${JSON.stringify(message)}\n${payload}`;
}

/** @returns undefined if the message is malformed */
export function decodeFromTab(text: string): { message: FromTab; payload: string } | undefined {
  const end = text.indexOf("\n");
  if (end < 0) return undefined;
  try {
    const message: unknown = JSON.parse(text.slice(0, end));
    return isFromTab(message) ? { message, payload: text.slice(end + 1) } : undefined;
  } catch {
    return undefined;
  }
}

type Unchecked<T extends FromTab["t"]> = Partial<Record<keyof Extract<FromTab, { t: T }>, unknown>>;

function isFromTab(value: unknown): value is FromTab {
  if (typeof value !== "object" || value === null) return false;
  const { t, id } = value as { t?: unknown; id?: unknown };
  if (t === "focus") return true;
  if (!Number.isSafeInteger(id)) return false;
  if (t === "end") return typeof (value as Unchecked<"end">).error === "string";
  const { form, time } = value as Unchecked<"item">;
  if (!isForm(form) || !Number.isSafeInteger(time)) return false;
  return t === "item" || (t === "answer" && isResponse(value));
}

function isForm(value: unknown): value is PayloadForm {
  return value === "json" || value === "text" || value === "bytes" || value === "none";
}

function isResponse(value: Unchecked<"answer">): boolean {
  const { status, headers, error, more } = value;
  if (typeof error !== "string" || typeof more !== "boolean") return false;
  if (typeof headers !== "object" || headers === null) return false;
  if (!Object.values(headers).every((header) => typeof header === "string")) return false;
  // `exec` starts with 101 Switching Protocols.
  if (status === 0 || status === 101) return true;
  return Number.isInteger(status) && (status as number) >= 200 && (status as number) <= 599;
}
