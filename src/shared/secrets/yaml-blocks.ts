/** Finds the values below a key that holds only secrets. Reads lines instead of YAML, since a file may be invalid. */
import { isAboutSecret, isBoolean } from "./names";
import { unquotedSpan, type Span } from "./spans";

const IS_SECRET = /\bkind\\?"?: *\\?["']?Secret(?:List)?\b/;
const DATA_KEY = /(?:^|[\s{,"])(?:string)?data\\?"?:/i;
/** As in a chart's values. */
const GROUP_KEY = /^ *(?:secrets|credentials|passwords|tokens):(?= *$)/;
/** The indentation and key of an entry, and its value up to a comment. */
const ENTRY =
  /^(\s*(?:- +)?(?:\\?["']?([\w.-]+)\\?["']?:(?: +|(?=[\\"'])|$))?)((?:"[^"]*"|'[^']*'|[^ ]| (?!#))*)/;
const FLOW_ENTRY = /(?:"(?:\\.|[^"\\])*"|[^{},])+/g;

function entrySpan(entry: string, offset: number, isData: boolean): Span | [] {
  const [, head = "", key = "", rest = ""] = ENTRY.exec(entry) ?? [];
  const value = rest.trimEnd().replace(/,$/, "");
  const isSyntax = /^(?:[|>][+-]?|[{}]+|#.*|\{\{.*)$/.test(value);
  if (isSyntax || (!isData && (key === "" || isAboutSecret(key) || isBoolean(value)))) return [];
  return unquotedSpan(offset + head.length, value);
}

function spansInDocument(document: string, start: number): readonly Span[] {
  const isSecret = IS_SECRET.test(document);
  const spans: (Span | [])[] = [];
  let blockIndent = Infinity;
  for (const { 0: line, index } of document.matchAll(/.+/g)) {
    const indent = line.search(/\S/);
    if (indent >= 0 && indent <= blockIndent) blockIndent = Infinity;
    if (blockIndent !== Infinity) {
      spans.push(entrySpan(line, start + index, isSecret));
      continue;
    }
    const key = (isSecret ? DATA_KEY : GROUP_KEY).exec(line);
    if (key === null) continue;
    blockIndent = indent;
    // A map on one line.
    const from = key.index + key[0].length;
    const [map = ""] = /^(?:"(?:\\.|[^"\\])*"|[^}])*/.exec(line.slice(from)) ?? [];
    for (const entry of map.matchAll(FLOW_ENTRY))
      spans.push(entrySpan(entry[0], start + index + from + entry.index, true));
  }
  return spans.flat();
}

/** The data of Secrets, and the entries of a map such as `secrets:`, in YAML or JSON. */
export function blockSpans(text: string): readonly Span[] {
  let end = 0;
  return text.split(/^(?=---)/m).flatMap((document) => {
    end += document.length;
    return spansInDocument(document, end - document.length);
  });
}
