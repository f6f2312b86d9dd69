import { expect, it } from "vitest";
import { TestTerminal } from "../../tools/terminal/test-terminal";

const terminal = new TestTerminal();
terminal.run(String.raw`printf '%s\n' --- 'kind: A' 'list: [{a: 1}, {a: 2}]' --- 'kind: B' > all.yaml`);

it.each([
  ["yq .kind all.yaml", "A\n---\nB\n"],
  ["yq '.list[]' all.yaml", "a: 1\na: 2\n"],
  [`yq 'select(.kind == "B")' all.yaml`, "kind: B\n"],
  ["yq -o json .kind all.yaml", '"A"\n"B"\n'],
  ["echo 'a: 1' | yq '.b = 2'", "a: 1\nb: 2\n"],
  ["yq -n '.a = 1'", "a: 1\n"],
  ["cp all.yaml mine.yaml; yq -i '.kind = \"C\"' mine.yaml; yq .kind mine.yaml", "C\n---\nC\n"],
])("%s", (line, shown) => {
  expect(terminal.run(line)).toBe(shown);
});

it("leaves the file unchanged if the expression is invalid", () => {
  terminal.run("yq -i '.kind = ' all.yaml");
  expect(terminal.code).toBe(1);
  expect(terminal.run("head -2 all.yaml; ls /tmp")).toBe("---\nkind: A\n");
});
