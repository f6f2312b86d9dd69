import { expect, it } from "vitest";
import { TestTerminal } from "../test-terminal";

/** A machine on which a service with these lines has run for a while. */
function started(lines: string): TestTerminal {
  const terminal = new TestTerminal();
  terminal.host.disk.write("/etc/systemd/system/own.service", `[Service]\n${lines}\n`);
  terminal.run("systemctl start own; sleep 5", 6);
  return terminal;
}

it("lets time pass while a service starts itself again", () => {
  expect(started("ExecStart=/usr/bin/systemctl restart own").code).toBe(0);
});

it("parts a line without an end for the journal", () => {
  const { host } = started("ExecStart=/bin/head -c 300000 /dev/zero");
  expect(host.journal.entries("own").filter(({ pid }) => pid !== 1).length).toBeGreaterThan(1);
});

it("ends all that a service has started with it", () => {
  const terminal = started('ExecStart=/bin/sh -c "sleep 999 & sleep 1"\nRestart=always');
  terminal.run("systemctl stop own; ps -ef");
  expect(terminal.out).not.toContain("sleep 999");
});
