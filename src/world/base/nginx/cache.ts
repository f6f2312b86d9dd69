/** `proxy_cache`: responses are stored in files, so they last as long as the cache folder. */
import { utf8 } from "../../kit/api";
import { SECOND, type Micros } from "../../kit/kernel";
import type { ProgramResponse, Call } from "../../kit/runtime";
import { isRecord, jsonOrText, md5, own, resolvePath } from "../../kit/shared";
import { FileError } from "../../kit/shell";
import type { Directive } from "./conf";

const SECONDS = { m: 60, h: 3600, d: 86_400, w: 604_800, M: 2_592_000, y: 31_536_000 };
const DEFAULT_CACHED_CODES = ["200", "301", "302"];

/** The cache entry for a request. */
export interface Slot {
  /** `$upstream_cache_status`. */
  readonly status: "HIT" | "MISS" | "EXPIRED";
  readonly kept: ProgramResponse | undefined;
  /** Caches a response according to the matching `proxy_cache_valid`. */
  readonly keep: (response: ProgramResponse, valid: readonly Directive[]) => void;
}

/** Returns undefined if the zone does not exist. */
export function slotOf(call: Call, http: readonly Directive[], zone: string, key: string): Slot | undefined {
  const { files, process } = call;
  const cache = http.find(
    ({ name, args }) =>
      name === "proxy_cache_path" && args.some((arg) => arg.startsWith(`keys_zone=${zone}:`)),
  );
  if (cache === undefined) return undefined;
  const path = pathOf(cache, md5(utf8(key)));
  const [until, , text = ""] = files.read(path)?.split("\n") ?? [];
  const kept = Number(until) > process.now ? parseCachedResponse(text) : undefined;
  const keep: Slot["keep"] = ({ status, headers = {}, body }, valid) => {
    const life = ttlOf(status, valid);
    const isPersonal =
      "set-cookie" in headers || /private|no-cache|no-store/.test(headers["cache-control"] ?? "");
    if (life === 0 || isPersonal) return;
    try {
      files.write(path, `${process.now + life}\nKEY: ${key}\n${JSON.stringify({ status, headers, body })}\n`);
    } catch (e) {
      // A failed cache write does not fail the response.
      if (!(e instanceof FileError)) throw e;
    }
  };
  return { status: kept ? "HIT" : until === undefined ? "MISS" : "EXPIRED", kept, keep };
}

/** With `levels=1:2`, directories are named after the last digit of the hash and the two digits before it. */
function pathOf({ args }: Directive, sum: string): string {
  const levels = args.find((arg) => arg.startsWith("levels="))?.match(/\d/g) ?? [];
  let end = sum.length;
  const folders = levels.map((width) => {
    end -= Number(width);
    return sum.slice(end, end + Number(width));
  });
  return resolvePath("/etc/nginx", [args[0], ...folders, sum].join("/"));
}

function ttlOf(status: number, valid: readonly Directive[]): Micros {
  const rule = valid.find(({ args }) =>
    (args.length === 1 ? DEFAULT_CACHED_CODES : args.slice(0, -1)).some(
      (code) => code === "any" || Number(code) === status,
    ),
  );
  const parts = [...(rule?.args.at(-1) ?? "").matchAll(/(\d+)(\D?)/g)];
  return parts.reduce(
    (sum, [, count, unit = ""]) => sum + Number(count) * (own(SECONDS, unit) ?? 1) * SECOND,
    0,
  );
}

/** Validates the content, because other processes can modify cache files. */
function parseCachedResponse(text: string): ProgramResponse | undefined {
  const read = jsonOrText(text);
  if (!isRecord(read) || typeof read["status"] !== "number" || !isRecord(read["headers"])) return undefined;
  const headers = Object.entries(read["headers"]).map(([name, value]) => [name, String(value)] as const);
  return { status: read["status"], headers: Object.fromEntries(headers), body: read["body"] };
}
