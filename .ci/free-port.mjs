// @ts-check
/** Ports for servers that cannot listen on port 0: they need neighbouring ports, or restart on the same one. */
import { randomInt } from "node:crypto";
import { createServer } from "node:net";

/** @type {Set<number>} */
const tried = new Set();

/**
 * True if the port is free on loopback, and this process has not asked for it before.
 * @param {number} port @returns {Promise<boolean>}
 */
function claim(port) {
  if (tried.has(port)) return Promise.resolve(false);
  tried.add(port);
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

/**
 * Finds `count` consecutive free ports, and returns the first. They are below the ephemeral range, so neither an
 * outgoing connection nor a server on port 0 takes one before it is used.
 * @param {number} count @returns {Promise<number>}
 */
export async function freePorts(count) {
  const first = randomInt(20_000, 32_000);
  const claimed = await Promise.all(Array.from({ length: count }, (_, at) => claim(first + at)));
  return claimed.includes(false) ? freePorts(count) : first;
}

export const freePort = () => freePorts(1);
