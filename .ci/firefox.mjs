// @ts-check
/** Locates other browser engines for tests, and drives Firefox with a minimal WebDriver BiDi client. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { WebSocket } from "ws";

/**
 * @param {readonly string[]} names of programs @returns {string | undefined} the path of the first one found on PATH
 */
export function onPath(...names) {
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name))).find((f) => existsSync(f));
}

/** True if `npm run setup` can install system packages, and so installs Firefox and JavaScriptCore. */
export const canUseApt = () =>
  process.platform === "linux" && process.getuid?.() === 0 && existsSync("/usr/bin/apt-get");

export const firefoxPath = () => onPath("firefox-esr", "firefox");
/** The shell of JavaScriptCore, which is Safari's engine. */
export const jscPath = () => onPath("jsc");

/** @param {import("node:child_process").ChildProcess} child @returns {Promise<string>} its BiDi WebSocket URL */
async function addressOf(child) {
  let stderr = "";
  for await (const chunk of child.stderr?.iterator({ destroyOnReturn: false }) ?? []) {
    stderr += String(chunk);
    const found = /WebDriver BiDi listening on (ws:\S+)/.exec(stderr)?.[1];
    if (found) return found;
  }
  throw new Error(`Firefox ended: ${stderr}`);
}

/**
 * @typedef {object} Firefox
 * @property {(url: string) => Promise<void>} open
 * @property {(code: string) => Promise<any>} evaluate returns the expression's value, passed through JSON
 * @property {() => Promise<void>} close
 */

/**
 * Starts a headless Firefox with a temporary profile.
 * @param {string} program
 * @returns {Promise<Firefox>}
 */
export async function startFirefox(program) {
  const profile = mkdtempSync(path.join(tmpdir(), "kubarium-firefox-"));
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"];
  const child = spawn(program, args, { stdio: ["ignore", "ignore", "pipe"] });
  const ended = new Promise((resolve) => child.once("close", resolve));
  const close = async () => {
    child.kill();
    await ended;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const socket = new WebSocket(`${await addressOf(child)}/session`);
    // Drain stderr: a full pipe would block the browser.
    child.stderr?.resume();
    await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
    let last = 0;
    /** @param {string} method @param {object} params @returns {Promise<any>} */
    const call = (method, params) =>
      new Promise((resolve, reject) => {
        const id = ++last;
        socket.once("close", () => reject(new Error(`${method}: Firefox has ended`)));
        socket.on("message", function onMessage(/** @type {Buffer} */ data) {
          const message = JSON.parse(data.toString("utf8"));
          if (message.id !== id) return;
          socket.off("message", onMessage);
          if (message.type === "error") reject(new Error(`${method}: ${message.message}`));
          else resolve(message.result);
        });
        socket.send(JSON.stringify({ id, method, params }));
      });
    await call("session.new", { capabilities: {} });
    const { contexts } = await call("browsingContext.getTree", {});
    const { context } = contexts[0];
    return {
      open: (url) => call("browsingContext.navigate", { context, url, wait: "complete" }),
      async evaluate(code) {
        const expression = `Promise.resolve(${code}).then((value) => JSON.stringify(value))`;
        const target = { context };
        const { result, exceptionDetails } = await call("script.evaluate", {
          expression,
          target,
          awaitPromise: true,
        });
        if (exceptionDetails) throw new Error(exceptionDetails.text);
        return result.value === undefined ? undefined : JSON.parse(result.value);
      },
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
