import { expect, it } from "vitest";
import { TestTerminal } from "../test-terminal";

/** Starts a service with the given `[Service]` settings and runs it briefly. */
function started(lines: string): TestTerminal {
  const terminal = new TestTerminal();
  terminal.host.disk.write("/etc/systemd/system/own.service", `[Service]\n${lines}\n`);
  terminal.run("systemctl start own; sleep 5", 6);
  return terminal;
}

it("advances the clock while a service restarts itself in a loop", () => {
  expect(started("ExecStart=/usr/bin/systemctl restart own").code).toBe(0);
});

it("splits a very long line into multiple journal entries", () => {
  const { host } = started("ExecStart=/bin/head -c 300000 /dev/zero");
  expect(host.journal.entries("own").filter(({ pid }) => pid !== 1).length).toBeGreaterThan(1);
});

it("kills a service's child processes when it stops", () => {
  const terminal = started('ExecStart=/bin/sh -c "sleep 999 & sleep 1"\nRestart=always');
  terminal.run("systemctl stop own; ps -ef");
  expect(terminal.out).not.toContain("sleep 999");
});
