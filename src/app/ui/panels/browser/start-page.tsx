/** The browser's start page: all URLs that are reachable from outside the cluster. */
import type { ReactNode } from "react";
import { Button } from "../../core/components/button";
import type { ServiceView } from "../../../../scene/model/network";
import { browserMessages as words } from "../../../i18n/browser";
import {
  currentScene,
  listsOf,
  sceneOf,
  useCluster,
  type ClusterState,
} from "../../core/scene/cluster-store";
import { navigateTo } from "./browsing";
import { addressOf } from "./visit";

/** `node`: the IP of a running machine. */
export function addressesOf(
  { type, external, ports, selector }: ServiceView,
  node: string | undefined,
): string[] {
  const outside = external.find((address) => address !== "pending");
  const isDefaultPort = (one: string): number => Number(/^(?:80|443)\b/.test(one));
  return ports
    .split(",")
    .toSorted((a, b) => isDefaultPort(b) - isDefaultPort(a))
    .flatMap((one) => {
      const [, port, nodePort] = /^(\d+)(?::(\d+))?(?:\/TCP)?$/.exec(one) ?? [];
      const scheme = port?.endsWith("443") === true ? "https" : "http";
      if (port === undefined) return [];
      if (outside === undefined)
        return nodePort === undefined || node === undefined ? [] : [`${scheme}://${node}:${nodePort}/`];
      // Ingresses and Gateways route by host name.
      const hosts = type === "LoadBalancer" ? ["*"] : selector.split(",");
      const named = hosts.map((host) => (host.includes("*") || host === "" ? outside : host));
      return [...new Set(named)].flatMap((host) => addressOf(`${scheme}://${host}:${port}`) ?? []);
    });
}

const MAX_ENTRIES = 40;

/** One line per URL, joined so that the page re-renders only when the text changes. */
function externalUrls(state: ClusterState): string {
  const { hosts = {}, services = {} } = sceneOf(state) ?? {};
  const lists = listsOf(state);
  const node = [...lists.workers.slice(0, MAX_ENTRIES), ...lists.masters].find(
    (id) => hosts[id]?.powered === true,
  );
  const ip = node === undefined ? undefined : hosts[node]?.ip;
  const rows = lists.services.flatMap((id) => {
    const service = services[id];
    return service === undefined ? [] : addressesOf(service, ip).map((url) => `${id} ${url}`);
  });
  return rows.slice(0, MAX_ENTRIES).join("\n");
}

/** The command that adds a name to /etc/hosts, with the address of the Ingress or Gateway that serves it. */
export function hostsLine(name: string): string {
  const route = Object.values(currentScene()?.services ?? {}).find(({ selector }) =>
    selector.split(",").includes(name),
  );
  return `echo "${route?.external[0] ?? "ADDRESS"} ${name}" >> /etc/hosts`;
}

export function StartPage(): ReactNode {
  const ways = useCluster(externalUrls);
  const rows = ways === "" ? [] : ways.split("\n").map((row) => row.split(" "));
  return (
    <div className="browser-own">
      <p>{words().about}</p>
      <h2>{rows.length === 0 ? words().noWays : words().ways}</h2>
      <ul>
        {rows.map(([id = "", url = ""]) => (
          <li key={`${id} ${url}`}>
            <Button onClick={() => void navigateTo({ url })}>
              {id}{" "}
              <span translate="no" className="mono text-mut">
                {url}
              </span>
            </Button>
          </li>
        ))}
      </ul>
      <p>{words().forward}</p>
      <code>kubectl port-forward service/NAME 8080:80 &amp;</code>
    </div>
  );
}
