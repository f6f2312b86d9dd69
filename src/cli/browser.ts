import { spawn } from "node:child_process";
import process from "node:process";

/** The command that opens a URL on a system. */
export function openCommand(url: string, platform: NodeJS.Platform): readonly [string, ...string[]] {
  // `start` treats its first argument as the window title, and cmd ends a command at an unescaped `&`.
  if (platform === "win32") return ["cmd", "/c", "start", "", url.replaceAll("&", "^&")];
  return [platform === "darwin" ? "open" : "xdg-open", url];
}

/** Opens a URL in the user's browser. Failures are ignored, since the URL is also printed. */
export function openInBrowser(url: string): void {
  const [program, ...args] = openCommand(url, process.platform);
  const opener = spawn(program, args, { stdio: "ignore", detached: true });
  opener.on("error", () => {});
  opener.unref();
}
