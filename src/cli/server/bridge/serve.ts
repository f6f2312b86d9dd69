import { CLASS_PATH } from "../../../shared/contracts/class-offer";
import { forbidden } from "../../../kubernetes/api/requests/status";
import { ApiListener } from "../api-listener";
import { ownHosts, constantTimeEqual, secret } from "../guard";
import { KEY_NAME, TWIN_NAME } from "../../../app/worker/protocol/bridge";
import type { RunningClass } from "../class/serve";
import { kubeconfigCommands, writeKubeconfig, type KubeconfigCommands } from "../kubeconfig";
import { rejectUpgrade } from "../reject-upgrade";
import { OneTime } from "./one-time";
import { Relay } from "./relay";
import { isTrustedRequest, site } from "./site";

/** The page and its bridge, at one address. */
export interface RunningBridge {
  readonly url: string;
  /** The page's URL with a single-use key, which is replaced after each use. */
  readonly address: string;
  /** Path of the kubeconfig that was written; gone after `close`. */
  readonly kubeconfig: string;
  readonly commands: KubeconfigCommands;
  close(): Promise<void>;
}

/**
 * Serves the built page in `dir` on loopback and, on the same port, the API of the cluster in its tab.
 *
 * @param onEntry called when a browser is admitted
 * @param classServer the class that the page leads
 * @param twin the page's initial twin, as JSON
 * @throws if the port is in use
 */
export async function serveBridge(
  dir: string,
  port: number,
  onEntry = () => {},
  classServer?: Pick<RunningClass, "offer" | "admitTeacher">,
  twin?: string,
): Promise<RunningBridge> {
  const token = secret();
  let url = "";
  let key = secret();
  const twinOnce = new OneTime(twin);
  const address = (): string => {
    const { secret: forTwin } = twinOnce;
    return `${url}/#${KEY_NAME}=${key}${forTwin === undefined ? "" : `&${TWIN_NAME}=${forTwin}`}`;
  };
  const relay = new Relay(address);
  let hosts: ReadonlySet<string> = new Set();
  let commands = { sh: "", powershell: "" };
  const server = new ApiListener(relay, token, {
    handle: site({
      dir,
      hosts: () => hosts,
      offer(candidate) {
        if (!constantTimeEqual(candidate, key)) return undefined;
        key = secret();
        onEntry();
        const toClass = classServer && { class: classServer.offer };
        return { token: relay.token, proof: relay.proof, commands, ...toClass };
      },
      twin: (candidate) => twinOnce.take(candidate),
    }),
    upgrade(request, socket, head) {
      const isOfClass = classServer !== undefined && request.url?.startsWith(`${CLASS_PATH}/`) === true;
      if (!isOfClass && request.url?.startsWith("/bridge/") !== true) return false;
      const headers = new Headers(Object.entries(request.headers).map(([k, v]) => [k, String(v)]));
      // Any page can open a WebSocket, so the Origin header is required.
      const ours = headers.has("origin") && isTrustedRequest(headers, hosts);
      if (ours && isOfClass) classServer.admitTeacher(request, socket, head);
      else if (!ours || !relay.admit(request, socket, head)) {
        rejectUpgrade(
          socket,
          forbidden({ group: "", resource: "" }, "", "only the page served by this server may connect"),
        );
      }
      return true;
    },
  });
  const actual = await server.open(port);
  hosts = ownHosts(actual);
  url = `http://127.0.0.1:${actual}`;
  const file = writeKubeconfig({ url, certificate: server.certificate }, token);
  commands = kubeconfigCommands(file.path);
  return {
    url,
    get address() {
      return address();
    },
    kubeconfig: file.path,
    commands,
    async close() {
      file.remove();
      relay.close();
      await server.close();
    },
  };
}
