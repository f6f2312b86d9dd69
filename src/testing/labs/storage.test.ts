import { expect, it } from "vitest";
import { literalArgument } from "../../cluster/diagnosis/container-exit";
import { fieldIn } from "../../cluster/diagnosis/fields";
import { describeLab, lacks, loadLab, messageOf } from "./lab-suite";
import { file, object, type Fields } from "./manifests";

const lab = await loadLab("storage");

const RBAC = "rbac.authorization.k8s.io";
const HTML = "/usr/share/nginx/html";
const PASSWORD = "seven-red-tulips";
const ODD_PASSWORD = `--it's a "$HOME" \\ $(id) {id} ä`;

const service = (name: string, port: number, spec: Fields = {}): Fields =>
  object("Service", name, { spec: { selector: { run: name }, ports: [{ port }], ...spec } });

function workload(kind: string, name: string, pod: Fields, spec: Fields = {}, run = name): Fields {
  const labels = { run, part: name };
  const template = { metadata: { labels }, spec: pod };
  return object(kind, name, { spec: { selector: { matchLabels: labels }, template, ...spec } }, "apps/v1");
}

const mount = (mountPath: string, more: Fields = {}): Fields => ({
  volumeMounts: [{ name: "files", mountPath, ...more }],
});
const volume = (source: Fields): Fields => ({ volumes: [{ name: "files", ...source }] });
const shell = (script: string): Fields => ({ command: ["sh", "-c", script] });

const PAGE = object("ConfigMap", "page", { data: { "index.html": `It's "$mine"\n{id}` } });
const OF_PAGE = volume({ configMap: { name: "page" } });
const nginx = (container: Fields, pod: Fields = OF_PAGE): Fields => ({
  containers: [{ name: "server", image: "nginx:1.27", ...container }],
  ...pod,
});
const site = (pod: Fields, page = PAGE, spec: Fields = {}): string =>
  file(page, service("web", 80), workload("Deployment", "site", pod, spec, "web"));

/** The second container writes the page into a shared directory. */
function copying(script: string, field: "containers" | "initContainers"): Fields {
  const volumeMounts = [
    { name: "files", mountPath: "/in" },
    { name: "html", mountPath: HTML },
  ];
  const copier = { name: "copier", image: "busybox:1.36", ...shell(script), volumeMounts };
  const server = { name: "server", image: "nginx:1.27", volumeMounts };
  return {
    ...(field === "containers"
      ? { containers: [copier, server] }
      : { containers: [server], [field]: [copier] }),
    volumes: [
      { name: "files", configMap: { name: "page" } },
      { name: "html", emptyDir: {} },
    ],
  };
}

const secret = (password: string, more: Fields = {}): Fields =>
  object("Secret", "db", { stringData: { password, ...more } });
const ENV = { env: [{ name: "PW", valueFrom: { secretKeyRef: { name: "db", key: "password" } } }] };
const GUARDED = { ...ENV, args: ["--requirepass", "$(PW)"] };
const OF_SECRET = volume({ secret: { secretName: "db" } });
const redis = (container: Fields = {}, pod: Fields = {}): Fields => ({
  containers: [{ name: "store", image: "redis:7", ...container }],
  ...pod,
});
const db = (pod: Fields, ...others: readonly Fields[]): string =>
  file(...others, service("db", 6379), workload("Deployment", "store", pod, {}, "db"));

const CLAIM_SPEC = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
const claim = (name = "disk", spec: Fields = {}): Fields =>
  object("PersistentVolumeClaim", name, { spec: { ...CLAIM_SPEC, ...spec } });
const ofClaim = (claimName = "disk"): Fields => volume({ persistentVolumeClaim: { claimName } });
const TEMPLATES = { volumeClaimTemplates: [{ metadata: { name: "files" }, spec: CLAIM_SPEC }] };
const ON_NODE = volume({ hostPath: { path: "/srv/redis", type: "DirectoryOrCreate" } });
const DATA = mount("/data");

const HEADLESS = service("cache", 6379, { clusterIP: "None" });
const cache = (pod: Fields, spec: Fields = TEMPLATES): Fields =>
  workload("StatefulSet", "cache", pod, { replicas: 2, serviceName: "cache", ...spec });
const namedPod = (hostname: string): readonly Fields[] => [
  claim(hostname),
  workload(
    "Deployment",
    hostname,
    redis(DATA, { hostname, subdomain: "cache", ...ofClaim(hostname) }),
    {},
    "cache",
  ),
];

const ACCOUNT = object("ServiceAccount", "reader");
const READER = { kind: "ServiceAccount", name: "reader", namespace: "default" };
const LIST = { apiGroups: [""], resources: ["configmaps"], verbs: ["list"] };
const role = (kind: string, name: string, ...rules: readonly Fields[]): Fields =>
  object(kind, name, { rules }, `${RBAC}/v1`);
const binding = (kind: string, roleKind: string, name: string, subject: Fields = READER): Fields =>
  object(
    kind,
    name,
    { subjects: [subject], roleRef: { apiGroup: RBAC, kind: roleKind, name } },
    `${RBAC}/v1`,
  );
const reader = (rule: Fields, ...others: readonly Fields[]): string =>
  file(ACCOUNT, role("Role", "mine", rule), binding("RoleBinding", "Role", "mine"), ...others);
const boundTo = (subject: Fields): string =>
  file(ACCOUNT, role("Role", "mine", LIST), binding("RoleBinding", "Role", "mine", subject));
const group = (name: string): Fields => ({ kind: "Group", apiGroup: RBAC, name });
const many = (prefix: string): readonly string[] => Array.from({ length: 1000 }, (_, i) => prefix + i);

describeLab(lab, {
  page: {
    right: {
      "three replicas and a projected volume": site(
        nginx(mount(HTML), volume({ projected: { sources: [{ configMap: { name: "page" } }] } })),
        PAGE,
        { replicas: 3 },
      ),
      "a sidecar that copies the page": site(
        copying(`while true; do cat /in/index.html > ${HTML}/index.html; sleep 5; done`, "containers"),
      ),
      "a bare pod": file(PAGE, service("web", 80), {
        ...object("Pod", "site", { spec: nginx(mount(HTML)) }),
        metadata: { name: "site", labels: { run: "web" } },
      }),
      "binary data": site(
        nginx(mount(HTML)),
        object("ConfigMap", "page", { binaryData: { "index.html": "SGVsbG8K" } }),
      ),
    },
    wrong: {
      "a subPath": [
        site(nginx(mount(`${HTML}/index.html`, { subPath: "index.html" }))),
        "a subPath mount",
        'path="index.html"',
      ],
      "a private mode": [
        site(nginx(mount(HTML), volume({ configMap: { name: "page", defaultMode: 0o600 } }))),
        /403.*Only root may read.*configMap\.defaultMode/,
        "defaultMode: 384",
      ],
      "a file as the mountPath": [
        site(nginx(mount(`${HTML}/index.html`))),
        /is ready\. site: .{0,170}not a directory.*volumeMounts\[0\]\.mountPath of the Deployment site\.$/,
        "not a directory",
      ],
      "the wrong directory": [
        site(nginx(mount("/var/www"))),
        /text of index.html.*nginx!<.title> … Cause: The container server mounts the ConfigMap page at .var.www\.$/,
        "/var/www from files",
      ],
      "no mount": [site(nginx({})), "has the ConfigMap page in its volumeMounts", lacks("from files")],
      "another key": [
        site(nginx(mount(HTML)), object("ConfigMap", "page", { data: { "index.htm": "Hello" } })),
        /has the key index.html.*index.htm/,
        '"index.htm"',
      ],
      "a misspelled ConfigMap": [
        site(nginx(mount(HTML), volume({ configMap: { name: "pgae" } }))),
        "pgae",
        'configmap "pgae" not found',
      ],
      "a copy by an init container": [
        site(copying(`cp /in/index.html ${HTML}`, "initContainers")),
        /a copy.*It's "\$mine" \{id\}/,
        "cp /in/index.html",
      ],
      "another server": [
        site(nginx({ image: "busybox:1.36", command: ["httpd", "-f", "-h", HTML], ...mount(HTML) })),
        "comes from nginx:1.27",
        "busybox:1.36",
      ],
      "a probe that restarts the container": [
        site(
          nginx({
            ...mount("/in"),
            ...shell(`cat /in/index.html > ${HTML}/index.html; exec nginx -g 'daemon off;'`),
            livenessProbe: { exec: shell(`grep -qFf /in/index.html ${HTML}/index.html`), periodSeconds: 2 },
          }),
        ),
        "No container restarts",
        "failed liveness probe",
      ],
      "a file that only root may read": [
        site(nginx(mount(HTML), volume({ configMap: { name: "page", defaultMode: 0o400 } }))),
        "403",
        "defaultMode: 256",
      ],
      "an immutable ConfigMap": [site(nginx(mount(HTML)), { ...PAGE, immutable: true }), "immutable"],
    },
  },
  password: {
    right: {
      "spaces, quotes and dollar signs": db(redis(GUARDED), secret(ODD_PASSWORD)),
      "a probe with a URI and a timeout": db(
        redis({
          ...GUARDED,
          readinessProbe: {
            exec: shell("redis-cli -t 1 -u redis://default:$PW@localhost:6379 ping | grep PONG"),
          },
        }),
        secret(PASSWORD),
      ),
      "a final line break": db(redis(GUARDED), secret(`${PASSWORD}\n`)),
      "a shell that reads a file, and other keys": db(
        redis(
          { ...mount("/login"), ...shell('redis-server --requirepass "$(cat /login/password)"') },
          OF_SECRET,
        ),
        secret(ODD_PASSWORD, { user: "default" }),
      ),
      "an init container that writes the configuration, in a StatefulSet": file(
        secret(PASSWORD),
        service("db", 6379, { clusterIP: "None" }),
        workload(
          "StatefulSet",
          "db",
          redis(
            { args: ["/etc/redis/redis.conf"], ...mount("/etc/redis") },
            {
              initContainers: [
                {
                  name: "init",
                  image: "busybox:1.36",
                  ...ENV,
                  ...mount("/out"),
                  ...shell('echo "requirepass $PW" > /out/redis.conf'),
                },
              ],
              ...volume({ emptyDir: {} }),
            },
          ),
          { replicas: 2 },
        ),
      ),
    },
    wrong: {
      "the password in the arguments": [
        db(redis({ args: ["--requirepass", PASSWORD] }), secret(PASSWORD)),
        "also in the Deployment store (spec.template.spec.containers[0].args[1])",
      ],
      "only a variable, beside a web that cannot start": [
        `${db(redis(ENV), secret(PASSWORD))}\n---\n${site(nginx(mount(`${HTML}/index.html`)))}`,
        /The test got: PONG\.$/,
        lacks("requirepass"),
      ],
      "only a variable": [db(redis(ENV), secret(PASSWORD)), /without a password.*PONG/, lacks("requirepass")],
      "a variable without parentheses": [
        db(redis({ ...ENV, args: ["--requirepass", "$PW"] }), secret(PASSWORD)),
        /exactly the Secret's password.*WRONGPASS.*literal text \$PW .* only the form \$\(PW\)\. Check \S+args/,
        "$PW",
      ],
      "an undefined variable": [
        db(redis({ ...ENV, args: ["--requirepass", "$(TOKEN)"] }), secret(PASSWORD)),
        "literal text $(TOKEN) as an argument, because its env defines no variable TOKEN",
        "$(TOKEN)",
      ],
      "a command in place of arguments": [
        db(redis({ ...ENV, command: GUARDED.args }), secret(PASSWORD)),
        /command replaces the image's program.*containers\[0\]\.command of the Deployment store/,
        '"--requirepass": executable file not found',
      ],
      "plain text that is valid base64": [
        db(redis(GUARDED), object("Secret", "db", { data: { password: "mysecretpassword" } })),
        /read as base64.*does not decode to text.*stringData/,
      ],
      "an equals sign": [
        db(redis({ ...ENV, args: ["--requirepass=$(PW)"] }), secret(PASSWORD)),
        /crash/i,
        "Bad directive",
      ],
      "a short password": [
        db(redis(GUARDED), secret("tulip")),
        "The value has 5 characters",
        /password: +5 bytes/,
      ],
      "another key": [
        db(redis(GUARDED), object("Secret", "db", { stringData: { PASSWORD } })),
        'There is no Secret "db" with the key "password"',
        "PASSWORD:",
      ],
      "a reference to another key": [
        db(
          redis({
            ...GUARDED,
            env: [{ name: "PW", valueFrom: { secretKeyRef: { name: "db", key: "pw" } } }],
          }),
          secret(PASSWORD),
        ),
        /key.*pw/,
        "couldn't find key pw",
      ],
      "a copy in a ConfigMap": [
        db(redis(GUARDED), secret(PASSWORD), object("ConfigMap", "notes", { data: { a: btoa(PASSWORD) } })),
        "also in the ConfigMap notes (data.a)",
      ],
      "a configuration file that repeats the password": [
        db(
          redis({ args: ["/login/redis.conf"], ...mount("/login") }, OF_SECRET),
          secret(PASSWORD, { "redis.conf": `requirepass ${PASSWORD}` }),
        ),
        /accept the new password.*WRONGPASS/,
        /Args:\s+\/login\/redis.conf/,
      ],
      "a bare pod": [
        file(secret(PASSWORD), service("db", 6379), {
          ...object("Pod", "db", { spec: redis(GUARDED) }),
          metadata: { name: "db", labels: { run: "db" } },
        }),
        "new pods accept the new password",
        /Endpoints: *(<none>)?\n/,
      ],
      "a policy that blocks the client": [
        db(
          redis(),
          secret(PASSWORD),
          object("NetworkPolicy", "closed", { spec: { podSelector: {} } }, "networking.k8s.io/v1"),
        ),
        "can connect to db:6379",
        "isolated for ingress",
      ],
    },
  },
  data: {
    right: {
      "a StatefulSet without a password": file(
        service("db", 6379),
        workload("StatefulSet", "orders", redis(DATA), TEMPLATES, "db"),
      ),
      "an append-only file in a subPath, with an odd password": db(
        redis(
          {
            ...ENV,
            ...mount("/store", { subPath: "redis" }),
            args: [...GUARDED.args, "--save", "", "--appendonly", "yes", "--dir", "/store"],
          },
          ofClaim(),
        ),
        claim(),
        secret(ODD_PASSWORD),
      ),
      "a hook that saves, and a Secret that is not used": db(
        redis(
          {
            ...DATA,
            args: ["--save", ""],
            lifecycle: { preStop: { exec: { command: ["redis-cli", "save"] } } },
          },
          ofClaim(),
        ),
        claim(),
        secret(PASSWORD),
      ),
    },
    wrong: {
      "an emptyDir": [
        db(redis(DATA, volume({ emptyDir: {} }))),
        /on a persistent volume.*\(nil\)/,
        "EmptyDir",
      ],
      "a script without exec": [
        db(redis({ ...DATA, ...shell("redis-server; true") }, ofClaim()), claim()),
        /no SIGTERM.*containers\[0\]\.command/,
        "redis-server; true",
      ],
      "the wrong directory": [
        db(redis(mount("/var/lib/redis"), ofClaim()), claim()),
        /got: \(nil\).*PersistentVolumeClaim disk at .var.lib.redis, and nothing is saved there/,
        "/var/lib/redis from files",
      ],
      "no mount": [
        db(redis({}, ofClaim()), claim()),
        "has the PersistentVolumeClaim disk in its volumeMounts",
        lacks("from files"),
      ],
      "an unused claim": [
        db(redis(), claim()),
        "has the PersistentVolumeClaim disk in its volumeMounts",
        lacks("ClaimName"),
      ],
      "a class named default": [
        db(redis(DATA, ofClaim()), claim("disk", { storageClassName: "default" })),
        /missing StorageClass default.*Check spec\.storageClassName/,
        'storageclass.storage.k8s.io "default" not found',
      ],
      "no snapshots": [
        db(redis({ ...DATA, args: ["--save", ""] }, ofClaim()), claim()),
        /has saved it.*\(nil\)/,
        /Args:\s+--save/,
      ],
      "a hostPath": [db(redis(DATA, ON_NODE)), /\(nil\).*is a hostPath/, "HostPath"],
      "a hostPath on a fixed node": [
        db(redis(DATA, { ...ON_NODE, nodeName: "worker-2" })),
        "That pod is on another node",
        "HostPath",
      ],
      "a volume that cannot move": [
        db(redis(DATA, ofClaim()), claim("disk", { storageClassName: "local-path" })),
        "After db's node is drained",
        /[aA]ffinity/,
      ],
      "a missing claim": [
        db(redis(DATA, ofClaim("dsik")), claim()),
        "dsik",
        'persistentvolumeclaim "dsik" not found',
      ],
      "a missing directory": [
        db(redis({ ...DATA, args: ["--dir", "/data/redis"] }, ofClaim()), claim()),
        /crash/i,
        "No such file or directory",
      ],
      "two replicas": [
        file(service("db", 6379), workload("StatefulSet", "db", redis(DATA), { ...TEMPLATES, replicas: 2 })),
        "exactly one ready pod",
        "2 desired",
      ],
      "a budget that blocks the drain": [
        db(
          redis(DATA, ofClaim()),
          claim(),
          object(
            "PodDisruptionBudget",
            "db",
            { spec: { minAvailable: 1, selector: { matchLabels: { run: "db" } } } },
            "policy/v1",
          ),
        ),
        "disruption budget",
      ],
    },
  },
  replicas: {
    right: {
      "parallel pods with append-only files": file(
        HEADLESS,
        cache(redis({ ...DATA, args: ["--appendonly", "yes"] }), {
          ...TEMPLATES,
          podManagementPolicy: "Parallel",
        }),
      ),
      "two Deployments with host names": file(HEADLESS, ...namedPod("cache-0"), ...namedPod("cache-1")),
    },
    wrong: {
      "no volume": [file(HEADLESS, cache(redis(), {})), /volume of its own.*\(nil\)/, lacks("ClaimName")],
      "no mount": [
        file(HEADLESS, cache(redis())),
        "cache-0 has the PersistentVolumeClaim files-cache-0 in its volumeMounts",
        lacks("from files"),
      ],
      "a claim that another node has": [
        file(HEADLESS, claim(), cache(redis(DATA, ofClaim()), {})),
        /cache-1 waits for the claim disk, whose volume is attached to worker-\d for the pod cache-0/,
        "Multi-Attach",
      ],
      "no Service": [file(cache(redis(DATA))), 'There is no Service "cache"', lacks("cache")],
      "a cluster IP": [file(service("cache", 6379), cache(redis(DATA))), "is headless", /IP: +10\./],
      "no serviceName": [
        file(HEADLESS, cache(redis(DATA), { ...TEMPLATES, serviceName: "" })),
        "serviceName",
        'serviceName: ""',
      ],
      "one replica": [
        file(HEADLESS, cache(redis(DATA), { ...TEMPLATES, replicas: 1 })),
        /selects two ready pods.*sends requests to StatefulSet\/cache/,
        "1 desired",
      ],
      "a password": [
        file(HEADLESS, secret(PASSWORD), cache(redis({ ...DATA, ...GUARDED }))),
        "NOAUTH",
        "--requirepass",
      ],
      "protected mode, which a local probe does not notice": [
        file(
          HEADLESS,
          cache(
            redis({
              ...DATA,
              args: ["--protected-mode", "yes"],
              readinessProbe: { exec: shell("redis-cli ping | grep PONG") },
            }),
          ),
        ),
        "DENIED Redis is running in protected mode",
        "--protected-mode",
      ],
      "one claim for both": [
        file(
          HEADLESS,
          claim(),
          cache(redis(DATA, { ...ofClaim(), nodeSelector: { "kubernetes.io/hostname": "worker-1" } }), {}),
        ),
        "volume of its own",
        /ClaimName: +disk/,
      ],
      "the pods of db": [
        file(HEADLESS, service("db", 6379, { selector: { run: "cache" } }), cache(redis(DATA))),
        "db selects neither",
        "cache-0",
      ],
    },
  },
  permission: {
    right: {
      "a ClusterRole, bound to the user's name in the namespace": file(
        ACCOUNT,
        role("ClusterRole", "mine", LIST),
        binding("RoleBinding", "ClusterRole", "mine", {
          kind: "User",
          name: "system:serviceaccount:default:reader",
        }),
      ),
      "rights that it had, and those of another account": reader(
        LIST,
        role("ClusterRole", "version", { nonResourceURLs: ["/version"], verbs: ["get"] }),
        binding("ClusterRoleBinding", "ClusterRole", "version"),
        binding("RoleBinding", "ClusterRole", "view", { ...READER, name: "default" }),
      ),
    },
    wrong: {
      "a further verb": [
        reader({ ...LIST, verbs: ["list", "get"] }),
        'Through the RoleBinding mine, the Role mine also allows "get configmaps" in the namespace default.',
        "- get",
      ],
      "a ClusterRoleBinding": [
        file(
          ACCOUNT,
          role("ClusterRole", "mine", LIST),
          binding("ClusterRoleBinding", "ClusterRole", "mine"),
        ),
        '"list configmaps" in the whole cluster',
        "kind: ClusterRoleBinding",
      ],
      "a singular resource": [
        reader({ ...LIST, resources: ["configmap"] }),
        'the Role mine has resources: ["configmap"]',
        "- configmap\n",
      ],
      "the version as a group": [
        reader({ ...LIST, apiGroups: ["v1"] }),
        '"list configmaps" is missing. It needs apiGroups: [""], but the Role mine has apiGroups: ["v1"]',
        "- v1",
      ],
      "no binding": [
        file(ACCOUNT, role("Role", "mine", LIST)),
        /A binding gives reader.*"list configmaps" is missing\.$/,
        lacks("kind: RoleBinding"),
      ],
      "another subject": [
        boundTo({ ...READER, name: "api" }),
        "names the ServiceAccount default/api, not",
        /ServiceAccount +api/,
      ],
      "a subject in another namespace": [
        boundTo({ ...READER, namespace: "office" }),
        "The RoleBinding mine names the ServiceAccount office/reader, not the ServiceAccount default/reader.",
        /reader +office/,
      ],
      "a user as the subject": [
        boundTo({ kind: "User", name: "reader" }),
        "names the User reader, not",
        /User +reader/,
      ],
      "a missing role": [
        file(ACCOUNT, role("Role", "mine", LIST), binding("RoleBinding", "ClusterRole", "mine")),
        "names the ClusterRole mine, which does not exist",
        /Kind: +ClusterRole/,
      ],
      "one name": [
        reader({ ...LIST, resourceNames: ["page"] }),
        "A binding gives reader",
        /resourceNames:\s+- page/,
      ],
      "no account": [
        file(role("Role", "mine", LIST), binding("RoleBinding", "Role", "mine")),
        'no ServiceAccount "reader"',
        lacks("reader"),
      ],
      "a group": [
        reader(LIST, binding("RoleBinding", "ClusterRole", "view", group("system:serviceaccounts:default"))),
        "the ClusterRole view also allows",
        "name: system:serviceaccounts:default",
      ],
      "another namespace": [
        reader(LIST, object("Namespace", "shop"), role("ClusterRole", "other", LIST), {
          ...binding("RoleBinding", "ClusterRole", "other"),
          metadata: { name: "other", namespace: "shop" },
        }),
        '"list configmaps" in the namespace shop',
        "namespace: shop",
      ],
      "a URL": [
        reader(
          LIST,
          role("ClusterRole", "metrics", { nonResourceURLs: ["/metrics"], verbs: ["get"] }),
          binding("ClusterRoleBinding", "ClusterRole", "metrics", group("system:authenticated")),
        ),
        'the ClusterRole metrics also allows "get /metrics".',
        "- /metrics",
      ],
      "a billion rights": [
        reader({
          apiGroups: [...many("g"), ""],
          resources: [...many("r"), "configmaps"],
          verbs: [...many("v"), "list"],
        }),
        '"v0 r0.g0"',
        "- v0",
      ],
    },
  },
});

it.each([
  [["--requirepass", "$PW"], "no-parentheses"],
  [["--requirepass=${PW}"], "no-parentheses"],
  [["$(TOKEN)"], "undefined-variable"],
  [["$(PW)", "$$(TOKEN)", "$(DB_SERVICE_HOST)", "$ecret"], undefined],
  [["sh", "-ec", "$PW"], undefined],
])("classifies the arguments %j as %s", (args, type) => {
  const container = { name: "store", image: "redis:7", args, ...ENV };
  expect(literalArgument({ container, field: (path = "") => fieldIn("Pod/default/store", path) })?.key).toBe(
    type,
  );
});

it.each([
  [
    "a name",
    db(redis(GUARDED), secret(PASSWORD), object("ConfigMap", PASSWORD, { data: { [PASSWORD]: PASSWORD } })),
  ],
  ["invalid base64", db(redis(GUARDED), object("Secret", "db", { data: { password: PASSWORD } }))],
  ["the log of a crash", db(redis({ ...ENV, args: ["--requirepass=$(PW)"] }), secret(PASSWORD))],
])("keeps the password out of a message about %s", async (_, manifests) => {
  const message = await messageOf(lab, "password", manifests);
  expect(message).not.toBe("");
  expect(message).not.toContain(PASSWORD);
});
