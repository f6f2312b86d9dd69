/** Traefik ignores a rule whose Service or port is missing, and by default one for an ExternalName Service. */
import { formatTime, type Ingress, type IngressBackend } from "../kit/api";
import { backendRefusal, type ExternalNamePolicy } from "../kit/client";
import type { Backends } from "../kit/endpoints";
import type { Call } from "../kit/runtime";

interface RuleFilter {
  /** The policy for Ingresses. */
  readonly externalNames: ExternalNamePolicy;
  /** Removes the rules without paths and the refused ones, and logs the latter. */
  readonly filter: (ingress: Ingress, backends: Backends, isIngressRoute: boolean) => Ingress;
}

/** Flags ignore case, and the last one counts. */
export function isEnabled(words: readonly string[], option: string): boolean {
  const flag = `--providers.${option}`;
  const settings = words.map((word) => word.toLowerCase().split("=")).filter(([name]) => name === flag);
  const [, value = "true"] = settings.at(-1) ?? [flag, "false"];
  return ["true", "t", "1"].includes(value);
}

export function ruleFilter({ process, words }: Call): RuleFilter {
  const ofIngresses = isEnabled(words, "kubernetesingress.allowexternalnameservices")
    ? "listed-ports"
    : "refused";
  const ofRoutes = isEnabled(words, "kubernetescrd.allowexternalnameservices") ? "any-port" : "refused";
  const log = (text: string): void => process.print(`${formatTime(process.wallTime)} ${text}`);
  const notice =
    "INF ExternalName service loading is enabled, please ensure that this is expected " +
    "(see AllowExternalNameServices option)";
  if (ofIngresses !== "refused") log(`${notice} providerName=kubernetes`);
  if (ofRoutes !== "refused") log(`${notice} providerName=kubernetescrd`);

  const filter: RuleFilter["filter"] = (ingress, backends, isIngressRoute) => {
    const { namespace, name } = ingress.metadata;
    const refused = new Set<IngressBackend>();
    const { defaultBackend, rules = [], ...rest } = ingress.spec;
    const all = rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
    for (const backend of defaultBackend ? [...all, defaultBackend] : all) {
      if (backend.service === undefined) continue;
      const { name: service, port: { name: portName = "", number = 0 } = {} } = backend.service;
      const key = `${namespace}/${service}`;
      const policy = isIngressRoute ? ofRoutes : ofIngresses;
      const problem = backendRefusal(backends.service(key), `${number || portName}`, policy);
      if (problem === undefined) continue;
      refused.add(backend);
      const error = {
        service: isIngressRoute ? `kubernetes service not found: ${key}` : "service not found",
        port: `service port not found${isIngressRoute ? `: ${number || portName}` : ""}`,
        option: `externalName services not allowed: ${key}`,
      }[problem];
      const fields = `error="${error}" ingress=${name} namespace=${namespace}`;
      log(
        isIngressRoute
          ? `ERR ${fields} providerName=kubernetescrd`
          : `ERR Cannot create service ${fields} providerName=kubernetes serviceName=${service} ` +
              `servicePort=&ServiceBackendPort{Name:${portName},Number:${number},}`,
      );
    }
    if (refused.size === 0 && rules.every(({ http }) => http)) return ingress;
    const kept = rules.flatMap((rule) => {
      const paths = rule.http?.paths.filter(({ backend }) => !refused.has(backend)) ?? [];
      return paths.length === 0 ? [] : [{ ...rule, http: { paths } }];
    });
    // Only an Ingress without rules has a default backend here, so that was the refused one.
    return { ...ingress, spec: { ...rest, rules: kept } };
  };
  return { externalNames: ofIngresses, filter };
}
