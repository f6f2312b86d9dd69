/** Traefik's providers ignore rules that lead to an ExternalName Service, unless an option of each allows them. */
import { formatTime, type Ingress, type IngressBackend } from "../kit/api";
import { externalNameProblem, type ExternalNamePolicy } from "../kit/client";
import type { Backends } from "../kit/endpoints";
import type { Call } from "../kit/runtime";

interface ExternalNameRules {
  /** The policy for Ingresses. */
  readonly externalNames: ExternalNamePolicy;
  /** Removes the refused rules, and logs each. */
  readonly filter: (ingress: Ingress, backends: Backends, isIngressRoute: boolean) => Ingress;
}

/** Flags ignore case, and the last one counts. */
function isAllowed(words: readonly string[], provider: string): boolean {
  const flag = `--providers.${provider}.allowexternalnameservices`;
  const settings = words.map((word) => word.toLowerCase().split("=")).filter(([name]) => name === flag);
  const [, value = "true"] = settings.at(-1) ?? [flag, "false"];
  return ["true", "t", "1"].includes(value);
}

export function externalNameRules({ process, words }: Call): ExternalNameRules {
  const ofIngresses = isAllowed(words, "kubernetesingress") ? "listed-ports" : "refused";
  const ofRoutes = isAllowed(words, "kubernetescrd") ? "any-port" : "refused";
  const log = (text: string): void => process.print(`${formatTime(process.wallTime)} ${text}`);
  const notice =
    "INF ExternalName service loading is enabled, please ensure that this is expected " +
    "(see AllowExternalNameServices option)";
  if (ofIngresses !== "refused") log(`${notice} providerName=kubernetes`);
  if (ofRoutes !== "refused") log(`${notice} providerName=kubernetescrd`);

  const filter: ExternalNameRules["filter"] = (ingress, backends, isIngressRoute) => {
    const { namespace, name } = ingress.metadata;
    const refused = new Set<IngressBackend>();
    const { defaultBackend, rules = [], ...rest } = ingress.spec;
    const all = rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
    for (const backend of defaultBackend ? [...all, defaultBackend] : all) {
      const { name: service = "", port: { name: portName = "", number = 0 } = {} } = backend.service ?? {};
      const key = `${namespace}/${service}`;
      const policy = isIngressRoute ? ofRoutes : ofIngresses;
      const problem = externalNameProblem(backends.service(key), `${number || portName}`, policy);
      if (problem === undefined) continue;
      refused.add(backend);
      const error =
        problem === "port" ? "service port not found" : `externalName services not allowed: ${key}`;
      const fields = `error="${error}" ingress=${name} namespace=${namespace}`;
      log(
        isIngressRoute
          ? `ERR ${fields} providerName=kubernetescrd`
          : `ERR Cannot create service ${fields} providerName=kubernetes serviceName=${service} ` +
              `servicePort=&ServiceBackendPort{Name:${portName},Number:${number},}`,
      );
    }
    if (refused.size === 0) return ingress;
    const kept = rules.flatMap((rule) => {
      const paths = rule.http?.paths.filter(({ backend }) => !refused.has(backend)) ?? [];
      return paths.length === 0 ? [] : [{ ...rule, http: { paths } }];
    });
    // Only an Ingress without rules has a default backend here, so that was the refused one.
    return { ...ingress, spec: { ...rest, rules: kept } };
  };
  return { externalNames: ofIngresses, filter };
}
