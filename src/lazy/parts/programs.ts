/** Everything that can be run on machines and in containers, by name. */
import { etcdctl, etcdutl } from "../../sim/etcdctl/etcdctl";
import { kubectl } from "../../sim/kubectl/kubectl";
import { toYaml } from "../../sim/kubectl/print/yaml";
import { readYaml } from "../../sim/api/text/yaml";
import { builtins } from "../../sim/userland/shell/builtins";
import { programs } from "../../sim/userland/programs";
import { Interpreter } from "../../sim/userland/shell/interpreter";
import type { ShellProgram } from "../../sim/userland/shell/shell-io";
import { archiveTools } from "../../sim/userland/tools/archive-tools";
import { awk } from "../../sim/userland/tools/awk/awk";
import { jq } from "../../sim/userland/tools/jq/jq";
import { openssl } from "../../sim/userland/tools/openssl/openssl";
import { statusTools } from "../../sim/userland/tools/status-tools";
import { tools } from "../../sim/userland/tools/tools";
import * as completion from "../../sim/terminal/completion";
import { lines } from "../../sim/terminal/lines";
import * as reading from "../../sim/terminal/read-only";
import { editor } from "../../sim/terminal/programs/editor";
import { withNames } from "../../sim/userland/network/with-names";
import { kubectlWithPlugins } from "../../sim/terminal/programs/kubectl-plugins";
import { help } from "../../sim/terminal/programs/help";
import { leavingTools, remoteTools } from "../../sim/terminal/programs/ssh";
import { sshServer } from "../../sim/terminal/sshd";
import { serveSsh } from "../../sim/terminal/programs/ssh-server";
import { su, sudo, visudo } from "../../sim/terminal/programs/sudo";
import { attachSession, failSession, runSession } from "../../sim/node/runtime/exec-session";
import { PodCalls } from "../../scene/traffic/pod-calls";
import { podCallAttribution } from "../../sim/cluster/traffic/call-counter";
import { callUpstream } from "../../sim/node/runtime/programs/upstream";
import { lazyRuntime } from "../../sim/node/runtime/lazy-runtime";
import { containerSystem } from "../../sim/node/runtime/programs/shell/container-system";
import { fetchUrl, parseUrl } from "../../sim/userland/network/http";
import { joiningEtcd } from "../../sim/etcd/join";
import { lazyMembership } from "../../sim/etcd/lazy-membership";
import { handleMemberRequest, validateChange } from "../../sim/etcd/reconfiguration";

/** Programs that any machine or container may have. */
const anywhere: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...tools,
  ["awk", awk],
  ["etcdctl", etcdctl],
  ["etcdutl", etcdutl],
  ...leavingTools,
  ["jq", jq],
  ["kubectl", (io) => kubectl(withNames(io))],
  ["openssl", openssl],
  ["su", su],
  ["vi", editor],
  ["vim", editor],
  ["nano", editor],
  ...statusTools,
  ...archiveTools,
]);

programs.provide({
  Interpreter,
  builtins,
  tools: anywhere,
  yaml: { read: readYaml, write: toYaml },
  programs: new Map<string, ShellProgram>([
    ...anywhere,
    ...remoteTools,
    ["kubectl", kubectlWithPlugins],
    ["help", help],
    ["edit", editor],
    ["sudo", sudo],
    ["visudo", visudo],
  ]),
});
lines.provide({ ...completion, ...reading });
lazyRuntime.provide({
  attachSession,
  callUpstream,
  containerSystem,
  failSession,
  fetchUrl,
  parseUrl,
  runSession,
});
podCallAttribution.provide((recorded) => new PodCalls(recorded));
sshServer.provide(serveSsh);
lazyMembership.provide({ joiningEtcd, handleMemberRequest, validateChange });
