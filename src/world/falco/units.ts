/** Falco is installed on every node, but runs only once started. */
import { Lazy } from "../../shared/lazy";
import type { Program } from "../kit/kernel";
import type { InstalledUnit } from "../kit/shell";
import type { FALCO } from "./files";

export const service = new Lazy<{ readonly program: Program; readonly files: typeof FALCO }>("Falco");

export const UNITS: readonly InstalledUnit[] = [
  {
    name: "falco",
    description: "Falco: Container Native Runtime Security",
    // The real package has one unit per driver. Here they are aliases.
    aliases: ["falco-modern-bpf", "falco-bpf", "falco-kmod"],
    program: (process) => service.get().program(process),
    files: {
      "/etc/falco/falco.yaml": () => service.get().files.configuration,
      "/etc/falco/falco_rules.local.yaml": () => service.get().files.own,
      "/etc/falco/falco_rules.yaml": () => service.get().files.rules,
    },
  },
];
