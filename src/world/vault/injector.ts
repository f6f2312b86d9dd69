/** Vault's agent injector: adds a sidecar to annotated pods that writes their secrets. */
import { admissionResponse, reviewIn, type Change } from "../kit/admission-review";
import { plain } from "../kit/responses";
import { encodeBase64, goText } from "../kit/api";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { at, isRecord, recordsIn } from "../kit/shared";

const PREFIX = "vault.hashicorp.com/";
const FOLDER = "/vault/secrets";
const CONFIG = "/home/vault/config.json";

type Annotations = Readonly<Record<string, unknown>>;

/** Builds the agent's configuration, with one file per `agent-inject-secret-NAME` annotation. */
function configOf(annotations: Annotations, address: string, isFirst: boolean): object {
  const text = (name: string): string => goText(annotations[PREFIX + name] ?? "");
  const secret = `${PREFIX}agent-inject-secret-`;
  const template = Object.entries(annotations)
    .filter(([key]) => key.startsWith(secret))
    .map(([key, path]) => {
      const name = key.slice(secret.length);
      const all = "{{ range $k, $v := .Data }}{{ $k }}: {{ $v }}\n{{ end }}";
      return {
        destination: `${FOLDER}/${text(`agent-inject-file-${name}`) || name}`,
        contents:
          text(`agent-inject-template-${name}`) || `{{ with secret "${String(path)}" }}${all}{{ end }}`,
      };
    });
  const method = {
    type: "kubernetes",
    mount_path: text("auth-path") || "auth/kubernetes",
    config: { role: text("role") },
  };
  return { exit_after_auth: isFirst, vault: { address }, auto_auth: { method }, template };
}

function changes(pod: unknown, { variables }: Call): readonly Change[] {
  const annotations = at(pod, "metadata.annotations");
  if (!isRecord(annotations) || String(annotations[`${PREFIX}agent-inject`]) !== "true") return [];
  if (annotations[`${PREFIX}agent-inject-status`] === "injected") return [];
  const address = variables.get("AGENT_INJECT_VAULT_ADDR") ?? "http://vault.default.svc:8200";
  const containers = recordsIn(at(pod, "spec.containers"));
  const token = recordsIn(containers[0]?.["volumeMounts"]).find((one) =>
    String(one["mountPath"]).startsWith("/var/run/secrets/kubernetes.io"),
  );
  const shared = { name: "vault-secrets", mountPath: FOLDER };
  const agent = (name: string, isFirst: boolean): object => ({
    name,
    image: variables.get("AGENT_INJECT_VAULT_IMAGE") ?? "hashicorp/vault:1.21.1",
    command: ["/bin/sh", "-ec"],
    args: [`echo \${VAULT_CONFIG} | base64 -d > ${CONFIG} && vault agent -config=${CONFIG}`],
    env: [
      { name: "VAULT_CONFIG", value: encodeBase64(JSON.stringify(configOf(annotations, address, isFirst))) },
    ],
    resources: { requests: { cpu: "250m", memory: "64Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
    volumeMounts: [shared, ...(token === undefined ? [] : [token])],
  });
  const mounted = containers.map((one) => ({
    ...one,
    volumeMounts: [...recordsIn(one["volumeMounts"]), shared],
  }));
  const isOnce = annotations[`${PREFIX}agent-pre-populate-only`] === "true";
  const before = recordsIn(at(pod, "spec.initContainers"));
  const volume = { name: "vault-secrets", emptyDir: { medium: "Memory" } };
  return [
    { op: "add", path: "/spec/volumes", value: [...recordsIn(at(pod, "spec.volumes")), volume] },
    {
      op: "add",
      path: "/spec/containers",
      value: isOnce ? mounted : [...mounted, agent("vault-agent", false)],
    },
    { op: "add", path: "/spec/initContainers", value: [agent("vault-agent-init", true), ...before] },
    {
      op: "add",
      path: "/metadata/annotations",
      value: { ...annotations, [`${PREFIX}agent-inject-status`]: "injected" },
    },
  ];
}

export function injected(asked: ProgramRequest, call: Call): ProgramResponse {
  const review = reviewIn(asked);
  return review === undefined
    ? plain("", 204)
    : admissionResponse(review, { changes: changes(review.object, call) });
}
