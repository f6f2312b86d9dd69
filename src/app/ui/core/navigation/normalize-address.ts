/** Undoes what mail programs, editors and websites do to a link. */

/** Line-break hints. Joiners and direction marks stay, since emoji and some scripts need them. */
const INVISIBLE = /[\u00AD\u200B\u2060\uFEFF]|%C2%AD|%E2%80%8B|%E2%81%A0|%EF%BB%BF/gi;
/** HTML's escapes of `&`, also repeated or percent-encoded. A site may have put its own parameters before the `#`. */
const ESCAPED_AMPERSAND = /(?:&amp|(?:#|&%23)(?:0*38|x0*26))(?:;|%3B)(?:amp(?:;|%3B))*/gi;
/** Other unknown parameters stay in the address, and its readers ignore them. */
const TRACKING =
  /^(?:(?:utm|mc|mtm|pk|gad|hsa)_\w+|_+(?:ga|gl|hs)\w*|[a-z]{1,4}clk?id|[gw]braid|mkt_tok|igshid)=/;
const APPENDED_QUERY = /\?(?=[\w-]+=)/;
/** Punctuation, closing brackets and quotes, and white space. `-` and `_` can end base64url data. */
const PUNCTUATION = /[\s.,;:!?)\]>"'*+«»\u2000-\u203A\u3000-\u3011！），：；？]/;
const ENCODED_PUNCTUATION = /%(?:0[9AD]|2[01279CE]|3[ABEF]|5D|C2%A[0B]|C2%BB|E[23]%80%\w\w|EF%BC%[89]\w)/;
const TRAILING = new RegExp(`(?:${PUNCTUATION.source}|${ENCODED_PUNCTUATION.source}){1,20}$`, "i");
/** Moves in which punctuation has a meaning: commands, URLs and conditions. */
const FREE_FORM_MOVE = /^[^\S\n\r\u2028\u2029]*(?:\$|wait until|let) |:\/\//im;

/** True if the parameter ends with a user's own text: a lesson's name, a figure's introduction, or such a move. */
function endsWithText(parameter: string): boolean {
  const [name, value = ""] = [...new URLSearchParams(parameter)][0] ?? [];
  if (name === "button") return FREE_FORM_MOVE.test(value.slice(value.indexOf(":") + 1));
  return (
    name === "name" ||
    name === "introduction" ||
    ((name === "setup" || name === "play") && FREE_FORM_MOVE.test(value))
  );
}

/** Separates a query that was appended with a second `?`. In text, only tracking parameters count as one. */
function splitAppended(parameter: string): readonly string[] {
  const [first = "", ...rest] = parameter.split(APPENDED_QUERY);
  if (!endsWithText(first) && !first.startsWith("button=")) return [first, ...rest];
  return [[first, ...rest.filter((part) => !TRACKING.test(part))].join("?")];
}

function normalizeParameters(prefix: string, parameters: string): string {
  const kept = parameters
    .split("&")
    .flatMap(splitAppended)
    .map((parameter) => (endsWithText(parameter) ? parameter : parameter.replace(TRAILING, "")))
    .filter((parameter) => parameter !== "" && !TRACKING.test(parameter));
  return kept.length === 0 ? "" : prefix + kept.join("&");
}

/** Normalizes the query and the fragment of an absolute or relative address. A clean address is returned as it is. */
export function normalizeAddress(address: string): string {
  const unescaped = address.replaceAll(INVISIBLE, "").replaceAll(ESCAPED_AMPERSAND, "&");
  const [, page = "", query = "", fragment = ""] = /^([^?#]*)\??([^#]*)#?(.*)$/s.exec(unescaped) ?? [];
  return page + normalizeParameters("?", query) + normalizeParameters("#", fragment);
}
