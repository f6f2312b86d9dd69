/**
 * Connects the page to the bridge. The URL that the server prints has a single-use key. The offer obtained with it
 * is stored in the browser, for reloads and other tabs.
 */
import {
  BRIDGE_META,
  BRIDGE_PATH,
  KEY_HEADER,
  KEY_NAME,
  TWIN_NAME,
  TWIN_PATH,
  type BridgeOffer,
} from "../../../worker/protocol/bridge";
import { isFigure, setFragment } from "../navigation/address";
import { isOneFile, pageLocation } from "../navigation/page-source";
import { classOffered } from "./classes";
import { bridgeChanged } from "../scene/cluster-store";
import { sendToWorker } from "./worker-connection";

const OFFER_STORAGE_KEY = "kubarium.bridge";
const USED_SECRETS_STORAGE_KEY = "kubarium.asked";
const MAX_USED_SECRETS = 50;
/** Fallback for browsers without storage. */
let offer: BridgeOffer | undefined;

/** True if the server announced a bridge in a meta tag. */
export const offersBridge = (): boolean =>
  !isFigure && document.querySelector(`meta[name="${BRIDGE_META}"]`) !== null;

/** The single file has no server at which it could redeem a secret. */
const partsOfAddress = (): readonly string[] => (isOneFile ? [] : pageLocation().hash.slice(1).split("&"));
const find = (name: string): string | undefined =>
  partsOfAddress().find((part) => part.startsWith(`${name}=`));

/** Reads the key but leaves it in the URL, so it survives a reload. */
export const readKey = (): string | undefined => find(KEY_NAME)?.slice(KEY_NAME.length + 1);

/** Removes a secret from the URL fragment, so shared links omit it. Keeps the other parts. */
function take(name: string): string | undefined {
  const found = find(name);
  if (found === undefined) return undefined;
  const rest = partsOfAddress()
    .filter((part) => part !== found)
    .join("&");
  setFragment(rest);
  return found.slice(name.length + 1);
}

export const takeKey = (): string | undefined => take(KEY_NAME);

/** Secrets that this browser has already redeemed. */
function usedSecrets(): readonly string[] {
  try {
    return localStorage.getItem(USED_SECRETS_STORAGE_KEY)?.split(" ") ?? [];
  } catch {
    return [];
  }
}

/** Redeems a single-use secret. Skips one that was already used, since the server would reject it. */
async function redeem(path: string, secret: string): Promise<Response | undefined> {
  const before = usedSecrets();
  if (before.includes(secret)) return undefined;
  const response = await fetch(path, { headers: { [KEY_HEADER]: secret }, cache: "no-store" });
  try {
    localStorage.setItem(USED_SECRETS_STORAGE_KEY, [...before, secret].slice(-MAX_USED_SECRETS).join(" "));
  } catch {}
  return response.ok ? response : undefined;
}

export const hasTwin = (): boolean => find(TWIN_NAME) !== undefined;

/** The twin with which the server was started. */
export async function takeTwin(): Promise<string | undefined> {
  const secret = take(TWIN_NAME);
  return secret === undefined ? undefined : (await redeem(TWIN_PATH, secret))?.text();
}

const offerFor = async (key: string): Promise<BridgeOffer | undefined> =>
  (await redeem(BRIDGE_PATH, key))?.json() as Promise<BridgeOffer | undefined>;

function loadStoredOffer(): void {
  const stored = localStorage.getItem(OFFER_STORAGE_KEY);
  if (stored !== null) offer = JSON.parse(stored) as BridgeOffer;
}

/** Connects the worker to the bridge. Called again when this or another tab gets a new key. */
export async function joinBridge(): Promise<void> {
  if (!offersBridge()) return;
  const key = takeKey();
  // If the server is gone or storage is blocked, fall back to the existing offer.
  const fresh = key === undefined ? undefined : await offerFor(key).catch(() => undefined);
  if (fresh !== undefined) offer = fresh;
  try {
    if (fresh === undefined) loadStoredOffer();
    else localStorage.setItem(OFFER_STORAGE_KEY, JSON.stringify(fresh));
  } catch {}
  classOffered(offer?.class ?? null);
  if (offer === undefined) bridgeChanged({ status: "locked" });
  else await sendToWorker({ t: "bridge", origin: location.origin, offer }).catch(() => undefined);
}

/** Makes the bridge route client requests to this tab. */
export function claimClients(): void {
  if (offersBridge()) void sendToWorker({ t: "focus" }).catch(() => undefined);
}
