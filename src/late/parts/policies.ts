/** What policy engines do in clusters that have them. */
import { Gatekeeper } from "../../sim/node/runtime/images/policies/gatekeeper";
import { agents, guards } from "../../sim/node/runtime/images/policies/images";
import { Kyverno } from "../../sim/node/runtime/images/policies/kyverno/kyverno";
import { downloadedOpa, opa } from "../../sim/node/runtime/images/policies/opa/command";
import { manage } from "../../sim/node/runtime/images/policies/opa/kube-mgmt";
import { opaProgram } from "../../sim/userland/programs";

agents.provide({ opa, manage });
opaProgram.provide(downloadedOpa);
guards.provide((client, call) =>
  call.context.container.image.includes("gatekeeper")
    ? new Gatekeeper(client, call)
    : new Kyverno(client, call),
);
