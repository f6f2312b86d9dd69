/** One placeholder for each secret value. Placeholders are sequential, so they reveal nothing about the value. */
import { percentDecode } from "../../../shared/text/percent-decode";

const NUMBER_OR_BOOLEAN = /^(?:-?\d{1,15}(?:\.\d{1,15})?|true|false|yes|no|on|off|)$/i;
/** Matches Service addresses such as `db` and `db.shop.svc:5432`. */
const SERVICE = /^([a-z\d.-]+?)(?:\.svc(?:\.cluster\.local)?)?(?::\d{1,5})?$/;
const HOST = /^[a-z\d-]+(?:\.[a-z\d-]+)+$/;
const URL_PARTS = new RegExp(
  String.raw`^((?:jdbc:)?[a-z][a-z\d+]{1,15}):\/\/(?:([^\s/:@]*)(?::([^\s/]*))?@)?` +
    String.raw`([\w.-]+)(:\d{1,5})?(?:\/([^\s?]*))?(?:\?(\S*))?$`,
);

/** True for a short or ordinary word, such as `admin`, that may also occur in unrelated text. */
const isCommon = (value: string): boolean => value.length < 6 || /^[A-Z]?[a-z]{1,10}$/.test(value);

/** True if the match is a whole word, or follows a short flag as in `mysql -pWORD`. */
const standsAlone = (text: string, from: number, to: number): boolean =>
  /(?:^|[^\w-]|(?:^|\s)-[a-z]|:-)$/.test(text.slice(Math.max(0, from - 3), from)) &&
  !/[\w-]/.test(text.charAt(to));

export class SecretTable {
  readonly #names: ReadonlySet<string>;
  readonly #placeholders = new Map<string, string>();
  #count = 0;

  /** @param names object names, which are kept even if they contain a secret value */
  constructor(values: readonly string[], names: ReadonlySet<string>) {
    this.#names = names;
    for (const value of values) this.#add(value.trim());
    for (const name of names) if (this.replace(name) !== name) this.#placeholders.set(name, name);
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** @param isKeyword the text is an identifier, such as an image or a key, so common words in it are kept */
  replace(text: string, isKeyword = false): string {
    const hits: { readonly from: number; readonly to: number; readonly placeholder: string }[] = [];
    for (const [value, placeholder] of this.#placeholders)
      for (let from = text.indexOf(value); from >= 0; from = text.indexOf(value, from + value.length)) {
        const to = from + value.length;
        if (!isCommon(value) || (!isKeyword && standsAlone(text, from, to)))
          hits.push({ from, to, placeholder });
      }
    let result = "";
    let done = 0;
    for (const { from, to, placeholder } of hits.sort((a, b) => a.from - b.from || b.to - a.to)) {
      if (to <= done) continue;
      result += text.slice(done, from) + placeholder;
      done = to;
    }
    return result + text.slice(done);
  }

  /** @returns the value's placeholder */
  #add(value: string): string {
    const known = this.#stays(value) ? value : this.#placeholders.get(value);
    if (known !== undefined) return known;
    const placeholder = this.#forUrl(value) ?? this.#next(HOST.test(value) ? ".example.org" : "");
    // The UTF-8 round trip removes lone surrogates, on which encodeURIComponent throws.
    const inUrl = encodeURIComponent(Buffer.from(value).toString());
    for (const form of [value, inUrl, percentDecode(value), JSON.stringify(value).slice(1, -1)])
      if (!this.#placeholders.has(form)) this.#placeholders.set(form, placeholder);
    return placeholder;
  }

  #next(ending: string): string {
    return `replaced${String(++this.#count).padStart(3, "0")}${ending}`;
  }

  #stays(value: string): boolean {
    const labels = SERVICE.exec(value)?.[1]?.split(".");
    const isName = (name: string): boolean => this.#names.has(name);
    return NUMBER_OR_BOOLEAN.test(value) || isName(value) || labels?.every(isName) === true;
  }

  /** Replaces each component separately, so that a client can still connect and authenticate. */
  #forUrl(value: string): string | undefined {
    const [, scheme, user, password, host, port = "", path, query] = URL_PARTS.exec(value) ?? [];
    if (scheme === undefined) return undefined;
    const part = (before: string, text: string | undefined): string =>
      text === undefined ? "" : before + this.#add(text);
    const login = user === undefined ? "" : `${part("", user)}${part(":", password)}@`;
    return `${scheme}://${login}${part("", host)}${port}${part("/", path)}${part("?", query)}`;
  }
}
