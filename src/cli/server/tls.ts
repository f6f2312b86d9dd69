/**
 * Serves TLS on the plain HTTP port. Go clients send their token only over TLS, and `kubectl proxy` drops the URL
 * path that also carries the token.
 */
import { generateKeyPairSync, randomBytes, sign } from "node:crypto";
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { createSecureContext, TLSSocket } from "node:tls";
import { assertDefined } from "../../shared/assert";
import { certificateBody } from "../../shared/pki/certificate";
import { bits, sequence } from "../../shared/pki/der";
import { signatureAlgorithm } from "../../shared/pki/keys";
import { NO_NAMES } from "../../shared/pki/names";
import { pemText } from "../../shared/pki/pem";

/** The first byte of a TLS connection. No HTTP request starts with it. */
const TLS_HANDSHAKE_BYTE = 0x16;
const FIRST_BYTE_TIMEOUT_MS = 10_000;
const DAY = 86_400;
const NAME = [["CN", "kubarium"]] as const;

/** A server certificate and its private key, both in PEM. */
export interface TlsIdentity {
  readonly cert: string;
  readonly key: string;
}

/** Creates a self-signed certificate for localhost and 127.0.0.1. */
export function createTlsIdentity(): TlsIdentity {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
  const spki = [...publicKey.export({ type: "spki", format: "der" })];
  const now = Math.floor(Date.now() / 1000);
  const body = certificateBody(
    {
      serial: `01${randomBytes(8).toString("hex")}`,
      issuer: NAME,
      subject: NAME,
      notBefore: now - DAY,
      notAfter: now + 3650 * DAY,
      publicKey: spki,
      isAuthority: true,
      usages: ["digital signature", "cert sign", "server auth"],
      names: { ...NO_NAMES, dns: ["localhost"], ips: ["127.0.0.1"] },
    },
    spki,
  );
  const signature = sign("sha256", Uint8Array.from(body), privateKey);
  return {
    cert: pemText("CERTIFICATE", sequence(body, signatureAlgorithm(spki), bits([...signature]))),
    key: privateKey.export({ type: "pkcs8", format: "pem" }),
  };
}

/**
 * Makes an HTTP server also accept TLS, detected from a connection's first byte.
 *
 * @param onConnect called for each new connection; the server itself sees one only after its first byte
 */
export function enableTls(server: Server, identity: TlsIdentity, onConnect: (socket: Socket) => void): void {
  const secureContext = createSecureContext(identity);
  const httpListener = assertDefined(
    server.listeners("connection")[0],
    "an HTTP server that takes no connections",
  );
  server.removeAllListeners("connection");
  server.on("connection", (socket: Socket) => {
    const hangUp = (): void => void socket.destroy();
    onConnect(socket);
    socket.on("error", hangUp);
    socket.setTimeout(FIRST_BYTE_TIMEOUT_MS, hangUp);
    socket.once("readable", () => {
      const first: unknown = socket.read(1);
      socket.off("timeout", hangUp);
      socket.setTimeout(0);
      if (!(first instanceof Uint8Array)) {
        hangUp();
        return;
      }
      socket.unshift(first);
      const transport =
        first[0] === TLS_HANDSHAKE_BYTE ? new TLSSocket(socket, { isServer: true, secureContext }) : socket;
      Reflect.apply(httpListener, server, [transport]);
      // Without a data listener, Node's parser consumes the socket directly. With TLS it then ignores backpressure
      // and drops the connection in the middle of a large body ("Parse Error: Paused").
      transport.on("data", () => {});
    });
  });
}
