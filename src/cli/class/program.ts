/** `kubarium class`: serves the teacher's page on loopback, and the same page to the students who follow it. */
import { homedir } from "node:os";
import path from "node:path";
import process from "node:process";
import { renderUnicodeCompact } from "uqr";
import { serveBridge } from "../server/bridge/serve";
import { openInBrowser } from "../browser";
import type { Caller } from "../kubarium";
import { commandOn } from "../server/kubeconfig";
import { tryPort } from "../server/listen";
import { stopOnSignal } from "../main";
import { natsProblem } from "../server/class/nats-check";
import { localNetworks, chooseListenHost } from "../server/class/network";
import { classUsage, parseClassOptions, type ClassOptions } from "./options";
import { secret } from "../server/guard";
import { localSeed, natsSeed } from "../server/class/student-key";
import { serveClass } from "../server/class/serve";

export async function classProgram(args: readonly string[], command: string, caller: Caller): Promise<void> {
  const parsed = parseClassOptions(args, caller.open, process.env);
  if (!parsed.ok) {
    console.error(`${parsed.error}\n\n${classUsage(command, caller.open)}`);
    process.exitCode = 2;
    return;
  }
  if (parsed.value === "help") {
    console.log(classUsage(command, caller.open));
    return;
  }
  const { port, open, host, address, nats } = parsed.value;
  const problem =
    nats &&
    ((await natsProblem(nats.server, nats.teacher)) ?? (await natsProblem(nats.server, nats.student)));
  if (problem !== undefined) {
    console.error(problem);
    process.exitCode = 1;
    return;
  }
  const place = chooseListenHost({ host, address }, localNetworks());
  const classPort = port === 0 ? 0 : port + 1;
  await tryPort(port, "127.0.0.1");
  await tryPort(classPort, place.host);
  await caller.prepare?.();
  const classServer = await serveClass({
    dir: caller.folder,
    host: place.host,
    port: classPort,
    seed: seedOf(parsed.value),
    ...(address === undefined ? {} : { address }),
    ...(nats && { nats }),
  });
  const bridge = await serveBridge(
    caller.folder,
    port,
    () => console.log(`Your page is open. For another browser:  ${bridge.address}`),
    classServer,
  );
  const { address: join, code } = classServer.offer;
  console.log(`The class opens  ${join}\n\n${qrCode(join)}\n`);
  console.log(`Or it types      ${new URL(join).origin}  and the code  ${code}\n`);
  if (place.advice !== undefined) console.log(`${place.advice}\n`);
  if (address !== undefined) console.log(`Point your tunnel to  ${classServer.url}\n`);
  console.log(`You open         ${bridge.address}  (Ctrl+C stops it)`);
  console.log(`Your phone       ${classServer.offer.console}  (teacher's console: keep this URL private)`);
  console.log(`kubectl, Helm    ${commandOn(process.platform, bridge.commands)}`);
  if (open) openInBrowser(bridge.address);
  stopOnSignal({
    async close() {
      await Promise.all([classServer.close(), bridge.close()]);
    },
  });
}

function seedOf({ nats, renewsKey }: ClassOptions): string {
  if (nats?.isNamed) return natsSeed(nats.room, nats.teacher.password);
  const folder = process.env["XDG_STATE_HOME"] || path.join(homedir(), ".local", "state");
  const file = path.join(folder, "kubarium", "class-seed");
  try {
    return localSeed(file, renewsKey === true);
  } catch {
    console.error(`Cannot write ${file}, so the students' key lasts only until this server stops.`);
    return secret();
  }
}

/** Forces white on black, regardless of the terminal's theme. */
function qrCode(text: string): string {
  const lines = renderUnicodeCompact(text, { border: 2 }).split("\n");
  const [before, after] = process.stdout.isTTY ? ["\u001B[97;40m", "\u001B[0m"] : ["", ""];
  return lines.map((line) => before + line + after).join("\n");
}
