import { spawn } from "node:child_process";
import process from "node:process";

const OPENERS: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
  darwin: ["open"],
  // `start` treats its first argument as the window title.
  win32: ["cmd", "/c", "start", ""],
};

/** Opens a URL in the user's browser. Failures are ignored, since the URL is also printed. */
export function openInBrowser(url: string): void {
  const [program, ...args] = OPENERS[process.platform] ?? ["xdg-open"];
  const opener = spawn(program, [...args, url], { stdio: "ignore", detached: true });
  opener.on("error", () => {});
  opener.unref();
}
