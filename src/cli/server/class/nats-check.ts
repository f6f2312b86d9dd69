import { WebSocket } from "ws";

export interface NatsUser {
  readonly user: string;
  readonly password: string;
}

const TIMEOUT_MS = 5000;

/** @returns why this NATS server cannot carry a class, or undefined if it can */
export function natsProblem(server: string, { user, password }: NatsUser): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = new WebSocket(server, { handshakeTimeout: TIMEOUT_MS });
    let received = "";
    const end = (problem?: string): void => {
      clearTimeout(timer);
      socket.terminate();
      resolve(problem);
    };
    const timer = setTimeout(() => end(`${server} is not a NATS server`), 2 * TIMEOUT_MS);
    socket.on("error", ({ message }) => end(`cannot connect to the NATS WebSocket at ${server}: ${message}`));
    socket.on("close", () => end(`${server} closed the connection`));
    socket.on("message", (data: Buffer) => {
      const before = received;
      received += data.toString("utf8");
      // The first line (INFO) lists the server's capabilities.
      if (!before.includes("\r\n") && received.includes("\r\n")) {
        if (!/^INFO .*"jetstream":true/.test(received))
          end(`${server} has no JetStream: add "jetstream" to its configuration`);
        else {
          const connect = {
            user,
            pass: password,
            verbose: false,
            pedantic: false,
            lang: "kubarium",
            version: "1",
          };
          socket.send(`CONNECT ${JSON.stringify(connect)}\r\nPING\r\n`);
        }
      }
      if (received.includes("-ERR")) end(`${server} rejected the credentials of user ${user}`);
      else if (received.includes("PONG")) end();
    });
  });
}
