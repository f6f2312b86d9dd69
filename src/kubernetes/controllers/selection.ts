/** Resolves `--controllers` (`IsControllerEnabled` in k8s.io/controller-manager). */
import { err, ok, type Result } from "../../shared/result";
import { CONTROLLERS, FOLDER_PROVISIONER, type ControllerEntry } from "./table";

/** Older names, as `alias` or `alias=name`. All names in this file omit the suffix `-controller`. */
const ALIASES: readonly string[] =
  `attachdetach=persistentvolume-attach-detach bootstrapsigner=bootstrap-signer
  cloud-node-lifecycle clusterrole-aggregation cronjob csrapproving=certificatesigningrequest-approving
  csrcleaner=certificatesigningrequest-cleaner csrsigning=certificatesigningrequest-signing daemonset
  deployment disruption endpoint=endpoints endpointslice endpointslicemirroring=endpointslice-mirroring
  ephemeral-volume garbagecollector=garbage-collector horizontalpodautoscaling=horizontal-pod-autoscaler job
  legacy-service-account-token-cleaner=legacy-serviceaccount-token-cleaner namespace nodeipam=node-ipam
  nodelifecycle=node-lifecycle persistentvolume-binder persistentvolume-expander podgc=pod-garbage-collector
  pv-protection=persistentvolume-protection pvc-protection=persistentvolumeclaim-protection replicaset
  replicationcontroller resource-claim-controller=resourceclaim resourcequota route=node-route
  root-ca-cert-publisher=root-ca-certificate-publisher service=service-lb serviceaccount serviceaccount-token
  statefulset storage-version-gc=storageversion-garbage-collector tokencleaner=token-cleaner ttl
  ttl-after-finished`.split(/\s+/);

/** Valid names of controllers that this manager does not have. */
const ABSENT: readonly string[] = `cloud-node-lifecycle device-taint-eviction node-route selinux-warning
  kube-apiserver-serving-clustertrustbundle-publisher legacy-serviceaccount-token-cleaner service-lb
  podcertificaterequest-cleaner storage-version-migrator storageversion-garbage-collector`.split(/\s+/);

const OFF_BY_DEFAULT: readonly string[] = ["bootstrap-signer", "token-cleaner"];

const fullName = (name: string): string => `${name}-controller`;

function canonicalName(name: string): string {
  const target = ALIASES.map((entry) => entry.split("="))
    .find(([alias]) => alias === name)
    ?.at(-1);
  return target === undefined ? name : fullName(target);
}

/** The first item that names a controller decides; `*` enables the others that are on by default. */
export function selectControllers(items: readonly string[]): Result<readonly ControllerEntry[], string> {
  const known = new Set([...CONTROLLERS.map(({ name }) => name), ...ABSENT.map(fullName)]);
  const choices = items
    .filter((item) => item !== "*")
    .map((item) => ({ name: canonicalName(item.replace(/^-/, "")), enabled: !item.startsWith("-") }));
  const errors = choices
    .filter(({ name }) => !known.has(name))
    .map(({ name }) => `"${name}" is not in the list of known controllers`);
  if (errors.length > 0) return err(errors.length > 1 ? `[${errors.join(", ")}]` : errors.join(""));
  const isEnabled = ({ name }: ControllerEntry): boolean =>
    choices.find((choice) => choice.name === name)?.enabled ??
    (items.includes("*") && !OFF_BY_DEFAULT.map(fullName).includes(name));
  // The provisioner is a separate program in a real cluster, so the flag does not affect it.
  return ok([...CONTROLLERS.filter(isEnabled), FOLDER_PROVISIONER]);
}
