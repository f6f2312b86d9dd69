/** Saves a copy of `kubarium.html` that opens with an address and with files. */
import { CARRIED_TAG, ONE_FILE_NAME, type OneFileContent } from "../../../../shared/contracts/one-file";
import { encodeBytes } from "../../../../shared/encoding/base64";
import { persistenceMessages } from "../../../i18n/persistence";
import { isLabFile, withoutSolutions } from "../../../lessons/format/read-lab";
import { download } from "../components/download";
import { plainFileHtml } from "../navigation/page-source";
import { forEachInSlices } from "../scheduling/slices";

type NamedText = readonly [name: string, text: string];

const MAX_MEGABYTES = 25;
const MAX_BYTES = MAX_MEGABYTES * 1024 * 1024;
/** Each piece becomes a Blob, and joining a thousand of them would block the page. */
const PIECE_LENGTH = 256 * 1024;

/** Never splits a surrogate pair. */
function* piecesOf(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const endsInPair = (text.codePointAt(start + PIECE_LENGTH - 1) ?? 0) > 0xffff;
    const end = start + PIECE_LENGTH + Number(endsInPair);
    yield text.slice(start, end);
    start = end;
  }
}

async function requireWithinLimit(texts: readonly string[]): Promise<void> {
  const encoder = new TextEncoder();
  // Each code unit takes at least one byte, so most refusals need no encoding.
  let bytes = texts.reduce((sum, { length }) => sum + length, 0);
  if (bytes <= MAX_BYTES)
    await forEachInSlices(
      texts.flatMap((text) => [...piecesOf(text)]),
      (piece) => (bytes += encoder.encode(piece).length - piece.length),
    );
  if (bytes > MAX_BYTES) throw new RangeError(persistenceMessages().oneFile.tooLarge(MAX_MEGABYTES));
}

/** `CarriedContent` as JSON. A single `JSON.stringify` would block the page. */
function* jsonPieces(address: string, files: readonly NamedText[]): Generator<string> {
  yield* piecesOf(`{"address":${JSON.stringify(address)},"files":{`);
  for (const [index, [name, text]] of files.entries()) {
    yield* piecesOf(`${index === 0 ? "" : ","}${JSON.stringify(name)}:"`);
    for (const piece of piecesOf(text)) yield JSON.stringify(piece).slice(1, -1);
    yield '"';
  }
  yield "}}";
}

function* base64Pieces(pieces: Iterable<string>): Generator<string> {
  const encoder = new TextEncoder();
  let pending = new Uint8Array();
  for (const piece of pieces) {
    const encoded = encoder.encode(piece);
    const bytes = new Uint8Array(pending.length + encoded.length);
    bytes.set(pending);
    bytes.set(encoded, pending.length);
    const whole = bytes.length < PIECE_LENGTH ? 0 : bytes.length - (bytes.length % 3);
    if (whole > 0) yield encodeBytes(bytes.subarray(0, whole));
    pending = bytes.subarray(whole);
  }
  yield encodeBytes(pending);
}

/** The plain file's text before and after the carried content. */
async function plainHalves(): Promise<readonly [string, string]> {
  const words = persistenceMessages().oneFile;
  const html = await plainFileHtml().catch((error: unknown) => {
    throw new Error(words.notLoaded(error instanceof Error ? error.message : String(error)), {
      cause: error,
    });
  });
  const start = html.indexOf(`${CARRIED_TAG}</script>`);
  if (start < 0 || !html.includes("</html>", start)) throw new Error(words.notTheFile);
  return [html.slice(0, start + CARRIED_TAG.length), html.slice(start + CARRIED_TAG.length)];
}

/** Rejects with a user-facing message. Without an address and files, it gives the plain file. */
export async function saveAsFile(content: OneFileContent = {}): Promise<Blob> {
  const { address = "", files = {}, includeSolutions = false } = content;
  const given = Object.entries(files);
  await requireWithinLimit([address, ...given.flat()]);
  const carried: NamedText[] = [];
  await forEachInSlices(given, ([name, text]) =>
    carried.push([name, !includeSolutions && isLabFile(text) ? withoutSolutions(text) : text]),
  );
  const [before, after] = await plainHalves();
  function* pieces(): Generator<string> {
    yield* piecesOf(before);
    if (address !== "" || carried.length > 0) yield* base64Pieces(jsonPieces(address, carried));
    yield* piecesOf(after);
  }
  const parts: Blob[] = [];
  await forEachInSlices(pieces(), (piece) => parts.push(new Blob([piece])));
  return new Blob(parts, { type: "text/html" });
}

/** @param name with its ending, as `fileName(title, "html")` gives it */
export async function downloadOneFile(content: OneFileContent, name: string = ONE_FILE_NAME): Promise<void> {
  download(name, await saveAsFile(content));
}
