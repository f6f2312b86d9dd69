import { describeLab, lacks, loadLab } from "./lab-suite";
import { file, object, type Fields } from "./manifests";

const RBAC = "rbac.authorization.k8s.io";
const HTML = "/usr/share/nginx/html";
const POD_SECURITY = "pod-security.kubernetes.io";

const inShop = (kind: string, name: string, fields: Fields = {}, apiVersion = "v1"): Fields =>
  object(kind, name, { metadata: { name, namespace: "shop" }, ...fields }, apiVersion);

const NON_ROOT = { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } };
const LOCKED = {
  readOnlyRootFilesystem: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ["ALL"] },
};
const locked = (fields: Fields): Fields => ({ securityContext: { ...LOCKED, ...fields } });
const PRIVILEGED = locked({ privileged: true, allowPrivilegeEscalation: true });

const at = (name: string, mountPath: string, more: Fields = {}): Fields => ({ name, mountPath, ...more });
const scratch = (name: string): Fields => ({ name, emptyDir: {} });
const [PAGE, TMP] = [at("page", HTML), at("tmp", "/tmp")];
const VOLUMES = [{ name: "page", configMap: { name: "page" } }, scratch("tmp")];

const server = (fields: Fields = {}): Fields => ({
  name: "server",
  image: "nginxinc/nginx-unprivileged:1.27",
  securityContext: LOCKED,
  volumeMounts: [PAGE, TMP],
  ...fields,
});

const helper = (script: string, fields: Fields = {}): Fields => ({
  name: "helper",
  image: "busybox:1.36",
  command: ["sh", "-c", script],
  ...locked({ runAsUser: 101 }),
  ...fields,
});

function deployment(name: string, pod: Fields): Fields {
  const labels = { run: "web", part: name };
  const spec = { automountServiceAccountToken: false, securityContext: NON_ROOT, volumes: VOLUMES, ...pod };
  const template = { metadata: { labels }, spec: { containers: [server()], ...spec } };
  return inShop("Deployment", name, { spec: { selector: { matchLabels: labels }, template } }, "apps/v1");
}

const service = (targetPort: number, port = 80): Fields =>
  inShop("Service", "web", { spec: { selector: { run: "web" }, ports: [{ port, targetPort }] } });

/** A shop that passes the first four tasks, unless `pod` replaces some of its fields. */
const shop = (pod: Fields = {}, ...others: readonly Fields[]): string =>
  file(deployment("web", pod), service(8080), ...others);
const withServer = (fields: Fields, pod: Fields = {}, ...others: readonly Fields[]): string =>
  shop({ containers: [server(fields)], ...pod }, ...others);
const withSidecar = (fields: Fields, pod: Fields = {}, ...others: readonly Fields[]): string =>
  shop({ containers: [server(), helper("sleep infinity", fields)], ...pod }, ...others);
const withInit = (fields: Fields, pod: Fields = {}): string =>
  shop({ initContainers: [helper("true", fields)], ...pod });
const withVolume = (source: Fields, mount: Fields, ...others: readonly Fields[]): string =>
  withServer(
    { volumeMounts: [PAGE, TMP, { name: "more", ...mount }] },
    { volumes: [...VOLUMES, { name: "more", ...source }] },
    ...others,
  );

const settings = (root: string): Fields =>
  inShop("ConfigMap", "settings", { data: { "default.conf": `server { listen 8080; root ${root}; }` } });
const SETTINGS_VOLUME = { name: "settings", configMap: { name: "settings" } };
const SETTINGS_MOUNT = at("settings", "/etc/nginx/conf.d");

const PLAIN_NGINX = withServer(
  {
    image: "nginx:1.27",
    volumeMounts: [PAGE, SETTINGS_MOUNT, at("tmp", "/var/cache/nginx"), at("run", "/var/run")],
  },
  {
    securityContext: { ...NON_ROOT, runAsUser: 1000 },
    volumes: [...VOLUMES, SETTINGS_VOLUME, scratch("run")],
  },
  settings(HTML),
);

/** An init container copies the page into the volume `html`. */
const copied = (mount: Fields, pod: Fields = {}): string =>
  withServer(
    { volumeMounts: [TMP, mount] },
    {
      initContainers: [
        helper("cat /in/index.html > /out/index.html", {
          volumeMounts: [at("page", "/in"), at("html", "/out")],
        }),
      ],
      volumes: [...VOLUMES, scratch("html")],
      ...pod,
    },
  );
const READ_ONLY_COPY = at("html", HTML, { readOnly: true });
const ANY_USER = { securityContext: {} };

const account = (name: string, fields: Fields = {}): Fields => inShop("ServiceAccount", name, fields);
const NO_TOKEN = { automountServiceAccountToken: false };
const BY_ACCOUNT = { serviceAccountName: "web", automountServiceAccountToken: undefined };
const TOKEN_SECRET = object("Secret", "key", {
  metadata: {
    name: "key",
    namespace: "shop",
    annotations: { "kubernetes.io/service-account.name": "default" },
  },
  type: "kubernetes.io/service-account-token",
});
const KEY = { mountPath: "/key" };

const REPORTER = { kind: "ServiceAccount", name: "reporter", namespace: "shop" };
const GET = { apiGroups: [""], resources: ["configmaps"], resourceNames: ["prices"], verbs: ["get"] };
const rbac = (kind: string, fields: Fields): Fields =>
  (kind.startsWith("Cluster") ? object : inShop)(kind, "mine", fields, `${RBAC}/v1`);
const binding = (kind: string, roleKind: string, subjects: readonly Fields[] = [REPORTER]): Fields =>
  rbac(kind, { subjects, roleRef: { apiGroup: RBAC, kind: roleKind, name: "mine" } });
const reporter = (rule: Fields, subjects?: readonly Fields[], pod: Fields = {}): string =>
  shop(
    pod,
    account("reporter"),
    rbac("Role", { rules: [{ ...GET, ...rule }] }),
    binding("RoleBinding", "Role", subjects),
  );
const byClusterRole = (kind: string): string =>
  shop({}, account("reporter"), rbac("ClusterRole", { rules: [GET] }), binding(kind, "ClusterRole"));

function namespace(modes: Readonly<Record<string, string>>): Fields {
  const labels = Object.entries(modes).map(([mode, value]) => [`${POD_SECURITY}/${mode}`, value]);
  return object("Namespace", "shop", { metadata: { name: "shop", labels: Object.fromEntries(labels) } });
}
const RESTRICTED = namespace({ enforce: "restricted" });

describeLab(await loadLab("security"), {
  user: {
    right: {
      "the plain image with a configuration": PLAIN_NGINX,
      "only the unprivileged image": withServer(ANY_USER, ANY_USER),
      "containers that override the pod's root": shop({
        securityContext: { runAsUser: 0 },
        initContainers: [helper("true")],
        containers: [server(locked({ runAsUser: 2000 })), helper("sleep infinity", { name: "second" })],
      }),
    },
    wrong: {
      "a root init container": [withInit(ANY_USER, ANY_USER), "container helper: uid=0", "helper"],
      "a root sidecar": [withSidecar(ANY_USER, ANY_USER), "container helper: uid=0", "helper"],
      "a container that overrides the pod's user": [
        withServer({ securityContext: { runAsUser: 0 } }, { securityContext: { runAsUser: 101 } }),
        "container server: uid=0",
        "server",
      ],
      "runAsNonRoot with a root image": [withServer({ image: "nginx:1.27" }), /root/, "runAsNonRoot"],
      "the old target port": [file(deployment("web", {}), service(80)), "8080", "TargetPort"],
      "another port for clients": [file(deployment("web", {}), service(8080, 8080)), "responds", "8080"],
      "a probe of the old port": [
        withServer({ livenessProbe: { httpGet: { port: 80 } } }),
        /probe/,
        "Liveness",
      ],
      "nginx's own page": [withServer({ volumeMounts: [TMP] }), "Welcome to nginx", lacks(HTML)],
      "a second Deployment that runs as root": [
        shop(
          {},
          deployment("old", { ...ANY_USER, containers: [server({ securityContext: { runAsUser: 0 } })] }),
        ),
        "selects only the pods of the Deployment web",
        "Endpoints",
      ],
    },
  },
  files: {
    alsoInCi: "a directory of programs behind dots",
    right: {
      "scratch space whose path passes through /usr": withVolume(
        { emptyDir: {} },
        { mountPath: "/usr/../work" },
      ),
      "the plain image with a configuration": PLAIN_NGINX,
      "a copy that is mounted read-only": copied(READ_ONLY_COPY),
      "a sidecar with scratch space": withSidecar({ volumeMounts: [at("tmp", "/library")] }),
      "a ConfigMap below a writable volume": withVolume(
        { configMap: { name: "page" } },
        { mountPath: "/tmp/in" },
      ),
    },
    wrong: {
      "a copy that a sidecar can change": [
        copied(READ_ONLY_COPY, {
          containers: [
            server({ volumeMounts: [TMP, READ_ONLY_COPY] }),
            helper("sleep infinity", { name: "second", volumeMounts: [at("html", "/work")] }),
          ],
        }),
        "/work/index.html",
        "/work from html (rw)",
      ],
      "a writable copy": [copied(at("html", `${HTML}/`)), `container server: ${HTML}`, "from html (rw)"],
      "a page that is served from /tmp": [
        shop(
          {
            initContainers: [
              helper(`cat ${HTML}/index.html > /tmp/index.html`, { volumeMounts: [PAGE, TMP] }),
            ],
            containers: [server({ volumeMounts: [TMP, SETTINGS_MOUNT] })],
            volumes: [...VOLUMES, SETTINGS_VOLUME],
          },
          settings("/tmp"),
        ),
        "/tmp/index.html",
        "/tmp from tmp (rw)",
      ],
      "a writable configuration": [
        withServer({
          command: [
            "sh",
            "-c",
            "cp /etc/nginx/nginx.conf /tmp; exec nginx -c /tmp/nginx.conf -g 'daemon off;'",
          ],
        }),
        "/tmp/nginx.conf",
        "/tmp from tmp (rw)",
      ],
      "a writable directory of programs": [
        withVolume({ emptyDir: {} }, { mountPath: "/usr/local/bin" }),
        "container server: /usr/local/bin",
        "/usr/local/bin from more (rw)",
      ],
      "a directory of programs behind dots": [
        withVolume({ emptyDir: {} }, { mountPath: "/tmp/../usr/local/bin" }),
        "container server: /tmp/../usr/local/bin",
        "from more (rw)",
      ],
      "no scratch space": [
        withServer({ volumeMounts: [PAGE] }),
        "Mount an emptyDir at /tmp",
        "Read-only file system",
      ],
      "a writable init container": [
        withInit(locked({ runAsUser: 101, readOnlyRootFilesystem: false })),
        "container helper: writable",
        "helper",
      ],
      "a privileged container": [withServer(PRIVILEGED), "No container is privileged", "server"],
      "a read-only hostPath": [
        withVolume({ hostPath: { path: "/etc" } }, { mountPath: "/node", readOnly: true }),
        "volume more: /etc",
        "HostPath",
      ],
      "a writable claim": [
        withVolume(
          { persistentVolumeClaim: { claimName: "disk" } },
          { mountPath: "/disk" },
          inShop("PersistentVolumeClaim", "disk", {
            spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
          }),
        ),
        /is an emptyDir.*volume more/,
        "ClaimName",
      ],
    },
  },
  capabilities: {
    right: {
      "the plain image with a configuration": PLAIN_NGINX,
      "an empty list of additions": withServer(
        locked({ capabilities: { drop: ["NET_RAW", "ALL"], add: [] } }),
      ),
      "an init container": withInit({}),
    },
    wrong: {
      "one capability added back": [
        withServer(locked({ capabilities: { drop: ["ALL"], add: ["NET_BIND_SERVICE"] } })),
        "container server: add=NET_BIND_SERVICE",
        "NET_BIND_SERVICE",
      ],
      "only some capabilities": [
        withServer(locked({ capabilities: { drop: ["NET_RAW", "SYS_ADMIN"] } })),
        "drops ALL",
        "NET_RAW",
      ],
      "the default for privilege escalation": [
        withServer(locked({ allowPrivilegeEscalation: undefined })),
        "privilege escalation",
        "server",
      ],
      "a privileged container": [withServer(PRIVILEGED), "No container is privileged", "server"],
      "an init container with the defaults": [
        withInit({ securityContext: { runAsUser: 101 } }),
        "container helper: drop=[]",
        "helper",
      ],
      "a root nginx": [
        withServer({ image: "nginx:1.27", ...locked({ readOnlyRootFilesystem: false }) }, ANY_USER),
        /CHOWN/,
        "chown",
      ],
    },
  },
  token: {
    right: {
      "an account without automounting": shop(BY_ACCOUNT, account("web", NO_TOKEN)),
      "a projected volume with another Secret": withVolume(
        { projected: { sources: [{ secret: { name: "db" } }] } },
        KEY,
        TOKEN_SECRET,
      ),
    },
    wrong: {
      "a projected token": [
        withVolume({ projected: { sources: [{ serviceAccountToken: { path: "key" } }] } }, KEY),
        /holds a token.*volume more/,
        "TokenExpirationSeconds",
      ],
      "a pod that overrides its account": [
        shop({ ...BY_ACCOUNT, automountServiceAccountToken: true }, account("web", NO_TOKEN)),
        "volume kube-api-access-",
        "kube-api-access-",
      ],
      "an account that the pod does not use": [
        shop({ automountServiceAccountToken: undefined }, account("web", NO_TOKEN)),
        "volume kube-api-access-",
        /Service Account: +default/,
      ],
      "a Secret as a volume": [
        withVolume({ secret: { secretName: "key" } }, KEY, TOKEN_SECRET),
        "Secret key",
        /SecretName: +key/,
      ],
      "a Secret in a projected volume": [
        withVolume({ projected: { sources: [{ secret: { name: "key" } }] } }, KEY, TOKEN_SECRET),
        "Secret key",
        /SecretName: +key/,
      ],
      "a Secret as a sidecar's variable": [
        withSidecar(
          { env: [{ name: "KEY", valueFrom: { secretKeyRef: { name: "key", key: "token" } } }] },
          {},
          TOKEN_SECRET,
        ),
        "Secret key",
        "in secret 'key'",
      ],
      "a change of the default account": [shop({}, account("default", NO_TOKEN)), /ServiceAccount.*default/],
    },
  },
  reporter: {
    right: {
      "a ClusterRole with a RoleBinding": byClusterRole("RoleBinding"),
      "a subject without a namespace": reporter({}, [{ kind: "ServiceAccount", name: "reporter" }]),
      "the account's user name": reporter({}, [
        { kind: "User", name: "system:serviceaccount:shop:reporter" },
      ]),
    },
    wrong: {
      "a further subject": [
        reporter({}, [REPORTER, { kind: "User", name: "alice" }]),
        "RoleBinding mine: User alice",
        "alice",
      ],
      "the default account": [
        reporter({}, [REPORTER, { ...REPORTER, name: "default" }]),
        "default has gained nothing",
        "name: default",
      ],
      "a group": [
        reporter({}, [{ kind: "Group", name: "system:serviceaccounts:shop" }]),
        "default has gained nothing",
        "kind: Group",
      ],
      "the verb list": [reporter({ verbs: ["get", "list"] }), '"list configmaps prices"', "- list"],
      "any verb": [reporter({ verbs: ["*"] }), "nothing other than", "'*'"],
      "any API group": [reporter({ apiGroups: ["*"] }), "nothing other than", "'*'"],
      "no names": [reporter({ resourceNames: [] }), "nothing other than", lacks("- prices")],
      "a Secret of the same name": [
        reporter({ resources: ["configmaps", "secrets"] }),
        "secrets",
        "- secrets",
      ],
      "a ClusterRoleBinding": [byClusterRole("ClusterRoleBinding"), "whole cluster", "ClusterRoleBinding"],
      "the shop as the reporter": [
        reporter({}, undefined, { serviceAccountName: "reporter" }),
        "do not use the account",
        "reporter",
      ],
      "a shop that does not serve": [
        reporter({}, undefined, { containers: [server({ volumeMounts: [PAGE] })] }),
        "responds",
        "Read-only",
      ],
    },
  },
  admission: {
    right: {
      "a pinned version, and further modes": shop(
        {},
        namespace({ enforce: "restricted", "enforce-version": "v1.25", warn: "baseline" }),
      ),
      "the containers' own fields": withServer(
        locked(NON_ROOT),
        ANY_USER,
        namespace({ enforce: "restricted", "enforce-version": "latest" }),
      ),
      "the plain image with a configuration": `${PLAIN_NGINX}\n---\n${file(RESTRICTED)}`,
    },
    wrong: {
      "no seccomp profile": [
        shop({ securityContext: { runAsNonRoot: true } }, RESTRICTED),
        "seccompProfile",
        "seccompProfile",
      ],
      "only warnings": [
        shop({}, namespace({ warn: "restricted", audit: "restricted" })),
        "enforces",
        "warn=",
      ],
      "the standard baseline": [shop({}, namespace({ enforce: "baseline" })), "enforces", "=baseline"],
      "an old version": [
        shop({}, namespace({ enforce: "restricted", "enforce-version": "v1.21" })),
        "v1.21",
        "v1.21",
      ],
      "a changed page": [
        shop({}, RESTRICTED, inShop("ConfigMap", "page", { data: { "index.html": "Mine" } })),
        /ConfigMap.*page/,
      ],
    },
  },
});
