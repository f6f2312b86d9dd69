import { expect, it } from "vitest";
import { goFlags, tryGoFlags } from "./go-flags";

const FLAGS = "all,a network,net,n= watch?";

it("parses flag aliases, and a boolean flag set to false", () => {
  const flags = goFlags(["-anx", "--watch", "one", "--net", "y", "--all=false", "--", "-z"], FLAGS);
  expect(flags.all("network")).toEqual(["x", "y"]);
  expect(["all", "watch"].filter(flags.has)).toEqual(["watch"]);
  expect(flags.rest).toEqual(["one", "-z"]);
});

it("leaves everything after the first argument unparsed with stopsAtFirstArgument", () => {
  const words = ["image", "--", "-z"];
  expect(goFlags(words, FLAGS, { stopsAtFirstArgument: true }).rest).toEqual(words);
});

it.each([
  ["--netw", "unknown flag: --netw"],
  ["-an", "flag needs an argument: 'n' in -n"],
  ["--all=yes", 'parsing "yes": invalid syntax'],
])("rejects %s", (word, problem) => expect(tryGoFlags([word], FLAGS).problem).toContain(problem));
