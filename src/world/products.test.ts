import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { products } from "../engine/lazy/parts/tools";
import { machinePrograms, programs, workshopPrograms } from "../machine/userland/programs";
import { IMAGES } from "./base/images";
import { registriesOf } from "./base/registries";

const FOLDERS = readdirSync(import.meta.dirname).filter((name) => !name.includes(".") && name !== "kit");

it.each(FOLDERS)("%s has a valid product.yaml, no unused dependencies, and runs its exercises", (name) => {
  const folder = `${import.meta.dirname}/${name}`;
  const code = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .map((file) => readFileSync(`${folder}/${file}`, "utf8"))
    .join("");
  const { needs = [], ...said } = parse(readFileSync(`${folder}/product.yaml`, "utf8"));
  const [text, checkedAgainst] = [/\w/, /^(?:real program|documentation|memory)$/].map((form) =>
    expect.stringMatching(form),
  );
  expect(said).toEqual({ name: text, checkedAgainst, en: text, de: text });
  expect(needs.filter((other: string) => !code.includes(`../${other}/`))).toEqual([]);
  expect(existsSync(`${folder}/exercises.test.ts`)).toBe(existsSync(`${folder}/exercises`));
});

it("defines each tool and image name in only one product", () => {
  const names = [
    ...products.flatMap(({ TOOLS = {} }) => Object.keys(TOOLS)),
    ...[programs.get().programs, machinePrograms.get(), workshopPrograms.get()].flatMap((some) => [
      ...some.keys(),
    ]),
  ];
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  expect(() => registriesOf([{ IMAGES }, { IMAGES: IMAGES.map((image) => ({ ...image })) }])).toThrow(
    "two products have the image",
  );
});
