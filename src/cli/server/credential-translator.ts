/** Shifts the validity of certificates and tokens to a local client's clock, like all other cluster times. */
import { tokenFor } from "../../shared/pki/signed-claims";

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
const CENTURY_PIVOT = 50;
const MAX_CACHED = 1000;

export class CredentialTranslator {
  /** Map between each certificate's client form and its cluster form. */
  readonly #clientToCluster = new Map<string, string>();
  readonly #clusterToClient = new Map<string, string>();

  /** Translates a JSON response body. */
  toClient(json: string, offset: number): string {
    const certificates = mapCertificates(json, (clusterCert) => {
      const clientCert = this.#clusterToClient.get(clusterCert) ?? shiftValidity(clusterCert, offset);
      this.#remember(clusterCert, clientCert);
      return clientCert;
    });
    return certificates.replace(TOKEN, (token) => tokenFor(offset, token));
  }

  /**
   * Translates a request body. Cluster certificates regain their original form, and the client's own are remembered
   * so that it reads them back unchanged.
   */
  toCluster(body: unknown, offset: number): unknown {
    const json = JSON.stringify(body);
    const result = mapCertificates(json, (clientCert) => {
      const clusterCert = this.#clientToCluster.get(clientCert) ?? shiftValidity(clientCert, -offset);
      this.#remember(clusterCert, clientCert);
      return clusterCert;
    });
    return result === json ? body : JSON.parse(result);
  }

  #remember(clusterCert: string, clientCert: string): void {
    this.#clientToCluster.set(clientCert, clusterCert);
    this.#clusterToClient.set(clusterCert, clientCert);
    for (const known of [this.#clientToCluster, this.#clusterToClient]) {
      const [oldest = ""] = known.keys();
      if (known.size > MAX_CACHED) known.delete(oldest);
    }
  }
}

/** Applies `change` to the base64 of each certificate in the text. `change` must preserve the length. */
function mapCertificates(json: string, change: (certificate: string) => string): string {
  const inText = (text: string): string =>
    text.replace(PEM, (lines) => {
      const letters = change(lines.replace(/\\n|\s/g, ""));
      let i = 0;
      return lines.replace(/(\\n|\s)|./g, (_, space?: string) => space ?? letters.charAt(i++));
    });
  return inText(json).replace(ENCODED, (encoded) => {
    const text = Buffer.from(encoded, "base64").toString("latin1");
    const result = inText(text);
    return result === text ? encoded : Buffer.from(result, "latin1").toString("base64");
  });
}

function shiftValidity(certificate: string, seconds: number): string {
  const later = (bytes: string): string => {
    const digits = Buffer.from(bytes, "hex").toString();
    const [year = 0, month = 0, ...rest] = (digits.match(/../g) ?? []).map(Number);
    if (year >= CENTURY_PIVOT) return bytes;
    const at = new Date(Date.UTC(2000 + year, month - 1, ...rest) + seconds * 1000);
    return Buffer.from(at.toISOString().replace(/\D/g, "").slice(2, 14)).toString("hex");
  };
  const result = Buffer.from(certificate, "base64")
    .toString("hex")
    .replace(VALIDITY, (_, from: string, until: string) => `${later(from)}5a170d${later(until)}`);
  return Buffer.from(result, "hex").toString("base64");
}
