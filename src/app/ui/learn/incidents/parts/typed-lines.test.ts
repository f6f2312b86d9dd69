import { expect, it } from "vitest";
import type { HistoryEntry } from "../../../../worker/protocol/protocol";
import { linesOf } from "./typed-lines";

const shell = (line: string, hidden = false): HistoryEntry => ({
  at: 1,
  command: { type: "shell", id: line, session: "page", line, width: 80, hidden },
});

it("lists the learner's reads, but not those of the setup or of checks", () => {
  const history = [
    shell("kubectl get all"),
    shell("kubectl get pods"),
    shell("kubectl get pdb", true),
    shell("ssh worker-3 df -h"),
  ];
  const lines = linesOf([], history, [1, 2, 3]);
  expect(lines.map(({ text }) => text)).toEqual(["kubectl get pods", "ssh worker-3 df -h"]);
});

const input = (id: string, text: string, isCommand?: boolean): HistoryEntry => ({
  at: 1,
  command: {
    type: "shell-input",
    id,
    input: { kind: "text", text, ...(isCommand !== undefined && { isCommand }) },
  },
});

const textsOf = (...history: HistoryEntry[]): readonly string[] =>
  linesOf([], history, [...history.keys()]).map(({ text }) => text);

it.each(["ssh worker-1", "kubectl exec -it web -- sh", "cd; ssh worker-1"])(
  "lists each command inside %s, but no password",
  (line) => {
    const typed = [input(line, "open sesame", false), input(line, "hostname", true), input(line, "", true)];
    expect(textsOf(shell(line), ...typed, input(line, "ls"))).toEqual([line, "hostname", "ls"]);
  },
);

it("lists a line that was typed ahead once, whichever shell has run it", () => {
  const ssh = "ssh worker-1";
  const ahead = ["uptime", "exit", "pwd"].map((text) => input(ssh, text));
  expect(textsOf(shell(ssh), ...ahead, shell("pwd"))).toEqual([ssh, "uptime", "exit", "pwd"]);
  expect(textsOf(shell("sleep 9"), input("sleep 9", "ls"), shell("ls"))).toEqual(["sleep 9", "ls"]);
});

it("hides a password in a command", () => {
  const ssh = "ssh worker-1";
  const history = [shell("mysql -ptulip"), shell(ssh), input(ssh, "curl -u ada:tulip web", true)];
  expect(textsOf(...history)).toEqual(["mysql -p••••", ssh, "curl -u ada:•••• web"]);
});
