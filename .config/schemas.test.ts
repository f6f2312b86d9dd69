import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { addKind, applyFacts, descriptionsOf, readStructs, structureText } from "./schemas.mjs";

describe("readStructs", () => {
  const structs = readStructs();

  it("reads fields with their types from both packages", () => {
    const fields = structs.get("core/v1.Container")?.fields;
    expect(fields?.get("name")).toMatchObject({ type: "s", required: true });
    expect(fields?.get("env")).toMatchObject({ type: "[@core/v1.EnvVar", required: false });
    // Only the client's models mark an int32, and only the declarations mark a quantity.
    expect(structs.get("core/v1.ContainerPort")?.fields.get("containerPort")?.type).toBe("i");
    expect(structs.get("core/v1.ResourceRequirements")?.fields.get("limits")?.type).toBe("{Q");
    expect(fields?.get("lifecycle")?.description).toMatch(/^Actions that the management system should take/);
  });

  it("reads facts with CRLF line endings", () => {
    const facts = readFileSync(new URL("schema-facts.txt", import.meta.url), "utf8");
    expect(structureText(readStructs(facts.replaceAll("\n", "\r\n")))).toEqual(structureText(structs));
  });

  it("references no missing type", () => {
    expect(() => structureText(structs)).not.toThrow();
  });

  it("includes the upstream descriptions of types and fields", () => {
    const table = descriptionsOf(structs);
    for (const docs of Object.values(table)) expect(docs).toHaveProperty([""]);
    expect(table["io.k8s.api.core.v1.Pod"]?.["spec"]).toMatch(
      /^Specification of the desired behavior of the pod/,
    );
  });
});

describe("applyFacts", () => {
  const structs = () =>
    new Map([
      [
        "core/v1.X",
        {
          folder: "core/v1",
          name: "X",
          description: "",
          atomic: false,
          fields: new Map([["a", { type: "s", required: true, description: "", facts: [] as string[] }]]),
        },
      ],
    ]);

  it("extends, changes and creates types", () => {
    const result = structs();
    applyFacts(result, "# a comment\n\ncore/v1.X !atomic a?;a b!:[s;s c:Q\ncore/v1.Y d:@core/v1.X\n");
    const x = result.get("core/v1.X");
    expect(x?.atomic).toBe(true);
    expect(x?.fields.get("a")).toMatchObject({ type: "s", required: false, facts: ["a"] });
    expect(x?.fields.get("b")).toMatchObject({ type: "[s", required: true, facts: ["s"] });
    expect(result.get("core/v1.Y")?.fields.get("d")?.type).toBe("@core/v1.X");
    applyFacts(result, "core/v1.X a:-");
    expect(result.get("core/v1.X")?.fields.has("a")).toBe(false);
  });

  it("adds the common fields to a kind that the packages lack", () => {
    const result = structs();
    addKind(result, "core/v1", "Greeting");
    applyFacts(result, "core/v1.Greeting metadata;d={} text:s");
    expect([...(result.get("core/v1.Greeting")?.fields.keys() ?? [])]).toEqual([
      "apiVersion",
      "kind",
      "metadata",
      "text",
    ]);
    expect(result.get("core/v1.GreetingList")?.fields.get("items")).toMatchObject({
      type: "[@core/v1.Greeting",
      required: true,
    });
  });

  it("rejects a fact about an unknown field", () => {
    expect(() => applyFacts(structs(), "core/v1.X b;a")).toThrow("no field b in core/v1.X");
  });

  it("rejects a reference to an unknown type", () => {
    const result = structs();
    applyFacts(result, "core/v1.X b:@core/v1.Z");
    expect(() => structureText(result)).toThrow("core/v1.X.b: no type core/v1.Z");
  });
});
