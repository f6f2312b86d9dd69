/** Lazy module for broken links, drains and diagnoses. Only a request that waits for it can cause them. */
import { Lazy } from "../../shared/lazy";
import type { explainProblems } from "./consequences";
import type { ProblemCollector, ProblemInput } from "./input";

export const lazyLinks = new Lazy<{
  readonly addDrainProblems: (input: ProblemInput, found: ProblemCollector) => void;
  readonly addLinkProblems: (input: ProblemInput, found: ProblemCollector) => void;
  readonly addComponentProblems: (input: ProblemInput, found: ProblemCollector) => void;
  readonly addEtcdDataProblems: (input: ProblemInput, found: ProblemCollector) => void;
  readonly explainProblems: typeof explainProblems;
}>("the broken links");
