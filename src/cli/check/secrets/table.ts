/** One placeholder for each secret value. Placeholders are sequential, so they reveal nothing about the value. */
import { isAboutSecret, isBoolean, isSecretVariable } from "../../../shared/secrets/names";
import { percentDecode } from "../../../shared/text/percent-decode";

const NUMBER = /^-?\d+(?:\.\d+)?$/;
const SHORT_NUMBER = /^-?[\d.]{1,3}$/;
/** Placeholders for numbers count from here, so that they are valid as ports too. */
const NUMBERS_START = 60_000;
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

/** True for a key of a Secret that holds where to connect and as whom, such as `DB_HOST`. */
const isAddressKey = (key: string): boolean =>
  !isSecretVariable(key) &&
  (isAboutSecret(key) || /(?:user|db|database|server|service|addr(?:ess)?|endpoint|url|uri)$/i.test(key));

export interface SecretValue {
  readonly value: string;
  /** Its key, if it is in a Secret's data. */
  readonly key?: string | undefined;
}

export class SecretTable {
  readonly #names: ReadonlySet<string>;
  readonly #values: ReadonlySet<string>;
  readonly #placeholders = new Map<string, string>();
  #count = 0;

  /** @param names the names of objects and the numbers of ports, which the manifests state openly */
  constructor(secrets: readonly SecretValue[], names: ReadonlySet<string>) {
    this.#names = names;
    this.#values = new Set(secrets.map(({ value }) => value.trim()));
    for (const secret of secrets) if (!this.#isOpenAddress(secret)) this.#add(secret.value.trim());
    // An object keeps its name, even if that contains a secret value.
    for (const name of names) if (this.replace(name) !== name) this.#placeholders.set(name, name);
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** True if a value is a number, with or without a unit of time. */
  get hasDuration(): boolean {
    return [...this.#values].some((value) => /^[\d.]+[smhd]?$/.test(value) && this.#placeholders.has(value));
  }

  /** Replaces a value in the place that makes it secret, if `replace` could leave it there. */
  replaceInPlace(secret: SecretValue): string {
    const value = secret.value.trim();
    const placeholder = this.#placeholders.get(value);
    if (placeholder === undefined || this.#isOpenAddress(secret)) return secret.value;
    const mayStay = isCommon(value) || NUMBER.test(value) || this.#isEverywhere(value);
    return mayStay ? secret.value.replace(value, placeholder) : secret.value;
  }

  /** @param isKeyword the text is an identifier, such as an image or a key, so common words in it are kept */
  replace(text: string, isKeyword = false): string {
    const hits: { readonly from: number; readonly to: number; readonly placeholder: string }[] = [];
    for (const [value, own] of this.#placeholders)
      for (let from = text.indexOf(value); from >= 0; from = text.indexOf(value, from + value.length)) {
        const to = from + value.length;
        if (!isCommon(value) || (!isKeyword && standsAlone(text, from, to)))
          hits.push({ from, to, placeholder: this.#isEverywhere(value) ? value : own });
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
    const known = value === "" ? value : this.#placeholders.get(value);
    if (known !== undefined) return known;
    const placeholder = this.#forUrl(value) ?? this.#next(value);
    // The UTF-8 round trip removes lone surrogates, on which encodeURIComponent throws.
    const inUrl = encodeURIComponent(Buffer.from(value).toString());
    for (const form of [value, inUrl, percentDecode(value), JSON.stringify(value).slice(1, -1)])
      if (!this.#placeholders.has(form)) this.#placeholders.set(form, placeholder);
    return placeholder;
  }

  /** A number stays a number, and a host name a host name. */
  #next(value: string): string {
    const count = ++this.#count;
    const placeholder = NUMBER.test(value)
      ? String(NUMBERS_START + count)
      : `replaced${String(count).padStart(3, "0")}${HOST.test(value) ? ".example.org" : ""}`;
    return this.#values.has(placeholder) ? this.#next(value) : placeholder;
  }

  /** True for a value that manifests also use for other purposes, such as `1`, `true` or an object's name. */
  #isEverywhere(value: string): boolean {
    return SHORT_NUMBER.test(value) || isBoolean(value) || this.#isOpen(value);
  }

  #isOpen(value: string): boolean {
    const isName = (name: string): boolean => this.#names.has(name);
    return isName(value) || SERVICE.exec(value)?.[1]?.split(".").every(isName) === true;
  }

  /** Such a value reveals nothing, and a client needs it to connect. */
  #isOpenAddress({ value, key = "" }: SecretValue): boolean {
    return isAddressKey(key) && this.#isOpen(value.trim());
  }

  /** Replaces each component separately, so that a client can still connect and authenticate. */
  #forUrl(value: string): string | undefined {
    const [, scheme, user, password, host, port = "", path, query] = URL_PARTS.exec(value) ?? [];
    if (scheme === undefined) return undefined;
    const part = (before: string, text: string | undefined): string =>
      text === undefined ? "" : before + (this.#isEverywhere(text) ? text : this.#add(text));
    const name = part("", user);
    const login =
      user === undefined ? "" : `${name}${password === undefined ? "" : `:${this.#add(password)}`}@`;
    return `${scheme}://${login}${part("", host)}${port}${part("/", path)}${part("?", query)}`;
  }
}
