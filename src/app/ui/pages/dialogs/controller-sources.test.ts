import { expect, it } from "vitest";
import { stringify } from "yaml";
import { controllerManifests } from "../../../../shared/kubernetes/controller-manifests";
import type { Command } from "../../../../cluster/commands";
import { DEFAULT_CONFIG } from "../../../../cluster/config";
import { writeSession } from "../../../../cluster/history/saved-session";
import { applyScript } from "../../learn/controller-editor/apply-script";
import { controllerSources } from "./controller-sources";

const shell = (line: string): Command => ({ type: "shell", id: "line", session: "1", line, width: 80 });
const run = (source: string): Command => shell(applyScript(source, { setup: [], samples: [] }, false));
const yamlOf = (source: string): string => stringify(controllerManifests(source)[0]);

/** The last branch is the current one. Each command takes 1 µs. */
function sessionOf(branches: readonly (readonly Command[])[], time = 100): string {
  const lines = branches.map((commands) => ({
    name: "",
    time,
    engine: "",
    checkpoints: [],
    entries: commands.map((command, at) => ({ at, command })),
  }));
  return writeSession({ config: DEFAULT_CONFIG, lines, current: lines.length - 1 });
}

it("lists the editor's runs once each, with the newest last", () => {
  const quoted = `log('it\\'s', "$HOME");\n// <<< 'x'`;
  const session = sessionOf([[run("a"), run(quoted), shell("ls"), run("c"), run(quoted)]]);
  expect(controllerSources(session, "a")).toEqual(["a", "c", quoted]);
});

it("finds code in files, here-documents and API requests, and skips text that does not parse", () => {
  const commands: Command[] = [
    { type: "write-file", path: "/root/c.yaml", text: `kind: Pod\n---\n${yamlOf("a\nb\n")}` },
    { type: "write-file", path: "/root/notes", text: '{"controller.js' },
    { type: "write-file", path: "/root/controller.js", text: "file" },
    shell(`kubectl apply -f - <<'EOF'\n${yamlOf("here")}EOF`),
    { type: "http", id: "1", request: { method: "PUT", path: "/", body: controllerManifests("put")[0] } },
  ];
  expect(controllerSources(sessionOf([commands]), "file")).toEqual(["a\nb\n", "file", "here", "put"]);
});

it("reads the current branch up to its time, including the entries that it shares", () => {
  const session = sessionOf(
    [
      [run("a"), run("undone")],
      [run("a"), run("b"), run("later")],
    ],
    1,
  );
  expect(controllerSources(session, "a")).toEqual(["a", "b"]);
});

it("returns only the pending code if the session does not contain it", () => {
  expect(controllerSources(sessionOf([[run("decoy")]]), "computed")).toEqual(["computed"]);
  expect(controllerSources(undefined, "dropped")).toEqual(["dropped"]);
});
