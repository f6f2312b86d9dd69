/** Shifts the validity of certificates and tokens to a local client's clock, like all other cluster times. */
import { tokenFor } from "../sim/api/pki/signed-claims";

/** Match certificates in JSON: PEM text with escaped line breaks, and base64-encoded PEM. */
const PEM = /(?<=-----BEGIN CERTIFICATE-----)(?:\\n|[\s\w+/=])+(?=-----END CERTIFICATE-----)/g;
const ENCODED = /LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS[\w+/=]+/g;
const TOKEN = /(?<=")eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+(?=")/g;
/**
 * Matches a certificate's validity period in its hex-encoded DER. Certificates that never expire use another
 * encoding.
 */
const VALIDITY = /(?<=301e170d)((?:3\d){12})5a170d((?:3\d){12})(?=5a)/;
/** Two-digit years from this value on mean 19xx. */
const LONG_YEARS = 50;
const MOST = 1000;

export class ToldCredentials {
  /** Map between each certificate's client form and its cluster form. */
  readonly #meant = new Map<string, string>();
  readonly #told = new Map<string, string>();

  /** Translates a JSON response body. */
  toClient(json: string, offset: number): string {
    const certificates = changed(json, (meant) => {
      const told = this.#told.get(meant) ?? moved(meant, offset);
      this.#remember(meant, told);
      return told;
    });
    return certificates.replace(TOKEN, (token) => tokenFor(offset, token));
  }

  /**
   * Translates a request body. Cluster certificates regain their original form, and the client's own are remembered
   * so that it reads them back unchanged.
   */
  toCluster(body: unknown, offset: number): unknown {
    const json = JSON.stringify(body);
    const made = changed(json, (told) => {
      const meant = this.#meant.get(told) ?? moved(told, -offset);
      this.#remember(meant, told);
      return meant;
    });
    return made === json ? body : JSON.parse(made);
  }

  #remember(meant: string, told: string): void {
    this.#meant.set(told, meant);
    this.#told.set(meant, told);
    for (const known of [this.#meant, this.#told]) {
      const [oldest = ""] = known.keys();
      if (known.size > MOST) known.delete(oldest);
    }
  }
}

/** Applies `change` to the base64 of each certificate in the text. `change` must preserve the length. */
function changed(json: string, change: (certificate: string) => string): string {
  const inText = (text: string): string =>
    text.replace(PEM, (lines) => {
      const letters = change(lines.replace(/\\n|\s/g, ""));
      let i = 0;
      return lines.replace(/(\\n|\s)|./g, (_, space?: string) => space ?? letters.charAt(i++));
    });
  return inText(json).replace(ENCODED, (encoded) => {
    const text = Buffer.from(encoded, "base64").toString("latin1");
    const made = inText(text);
    return made === text ? encoded : Buffer.from(made, "latin1").toString("base64");
  });
}

function moved(certificate: string, seconds: number): string {
  const later = (bytes: string): string => {
    const digits = Buffer.from(bytes, "hex").toString();
    const [year = 0, month = 0, ...rest] = (digits.match(/../g) ?? []).map(Number);
    if (year >= LONG_YEARS) return bytes;
    const at = new Date(Date.UTC(2000 + year, month - 1, ...rest) + seconds * 1000);
    return Buffer.from(at.toISOString().replace(/\D/g, "").slice(2, 14)).toString("hex");
  };
  const made = Buffer.from(certificate, "base64")
    .toString("hex")
    .replace(VALIDITY, (_, from: string, until: string) => `${later(from)}5a170d${later(until)}`);
  return Buffer.from(made, "hex").toString("base64");
}
