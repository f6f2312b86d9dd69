import { describeLab, lacks, loadLab } from "./lab-suite";
import { file, object, type Fields } from "./manifests";

const pod = (name: string, container: Fields, spec: Fields = {}): string =>
  file(object("Pod", name, { spec: { containers: [{ name: "main", ...container }], ...spec } }));

const variable = (name: string, value: string): Fields => ({ env: [{ name, value }] });
const limit = (memory: string): Fields => ({ resources: { limits: { memory } } });

const web = (container: Fields): string => pod("web", { image: "nginx:1.27", ...container });
const cache = (container: Fields): string =>
  pod("cache", { image: "redis:7", ports: [{ containerPort: 6379 }], ...container });
const hello = (container: Fields, restartPolicy = "Never"): string =>
  pod(
    "hello",
    { image: "busybox:1.36", command: ["printenv"], ...variable("GREETING", "hello"), ...container },
    { restartPolicy },
  );
const db = (container: Fields): string =>
  pod("db", {
    image: "postgres:17",
    ...variable("POSTGRES_PASSWORD", "tea-time"),
    ...limit("128Mi"),
    ...container,
  });

const HELPER = { name: "helper", image: "busybox:1.36", command: ["sleep", "infinity"] };
/** kubectl chooses the first container by itself, and says so on standard error. */
const afterHelpers = (name: string, container: Fields, helper: Fields = {}): string =>
  pod(
    name,
    {},
    {
      initContainers: [{ ...HELPER, name: "greet", command: ["echo", "starting"] }],
      containers: [
        { ...HELPER, ...helper },
        { name: "main", ...container },
      ],
    },
  );

describeLab(await loadLab("containers"), {
  pod: {
    right: { "the image's full name": web({ image: "docker.io/library/nginx:1.27" }) },
    wrong: {
      "a mistyped image": [web({ image: "ngnix:1.27" }), "ngnix", "Failed to pull"],
      "no tag": [web({ image: "nginx" }), "with the tag 1.27", /Image: +nginx\n/],
      "a tag that only begins with 1.27": [
        web({ image: "nginx:1.27-alpine" }),
        "with the tag 1.27",
        "alpine",
      ],
      "the hint's image": [web({ image: "httpd:2.4" }), "welcome page", "httpd:2.4"],
      "the name on the container": [pod("shop", { name: "web", image: "nginx:1.27" }), "named web", "shop"],
    },
  },
  port: {
    right: { "a named port": cache({ ports: [{ name: "redis", containerPort: 6379, protocol: "TCP" }] }) },
    wrong: {
      "a longer number": [cache({ ports: [{ containerPort: 16_379 }] }), "got: 16379/TCP", "16379"],
      "the hint's port": [cache({ ports: [{ containerPort: 80 }] }), "got: 80/TCP", "80"],
      UDP: [cache({ ports: [{ containerPort: 6379, protocol: "UDP" }] }), "got: 6379/UDP", "UDP"],
      "the port on an init container": [
        pod(
          "cache",
          { image: "redis:7" },
          { initContainers: [{ ...HELPER, command: ["true"], ports: [{ containerPort: 6379 }] }] },
        ),
        "no port on main",
        "no port",
      ],
      "no port": [cache({ ports: [] }), "containerPort 6379", lacks("6379")],
      "the first task's image": [cache({ image: "nginx:1.27" }), "accepts a connection", "nginx:1.27"],
    },
  },
  command: {
    right: {
      "arguments, and restarts after a failure": hello({ command: [], args: ["printenv"] }, "OnFailure"),
      "a shell": hello({ command: ["sh", "-c", "printenv | sort"] }),
    },
    wrong: {
      "the default restart policy": [hello({}, "Always"), "restartPolicy", /Restart Count: +[1-9]/],
      "no command": [hello({ command: [] }), "command is printenv", lacks("printenv")],
      "another value": [hello(variable("GREETING", "hello world")), "GREETING=hello world", "hello world"],
      "a lowercase name": [hello(variable("greeting", "hello")), "the variable GREETING", "greeting"],
      "an echo": [hello({ command: ["echo", "GREETING=hello"] }), "command is printenv", "echo"],
    },
  },
  limit: {
    right: {
      "other containers before it": afterHelpers("web", { image: "nginx:1.27", ...limit("64Mi") }),
      "the limit in bytes": web(limit("67108864")),
    },
    wrong: {
      "a request": [web({ resources: { requests: { memory: "64Mi" } } }), "limit of 64Mi", lacks("Limits")],
      "the limit on another container": [
        afterHelpers("web", { image: "nginx:1.27" }, limit("64Mi")),
        "no limit on web",
        "helper",
      ],
      megabytes: [web(limit("64M")), "limit of 64Mi", "64M\n"],
      "thousandths of a byte": [web(limit("64m")), "Its container runs", "64m"],
    },
  },
  repair: {
    right: {
      "a smaller limit, and a port": db({ ports: [{ containerPort: 5432 }] }),
      "other containers before it": afterHelpers("db", {
        image: "postgres:17",
        ...variable("POSTGRES_PASSWORD", "tea-time"),
        ...limit("128Mi"),
      }),
    },
    wrong: {
      "the wrong variable": [db(variable("PASSWORD", "tea-time")), "keeps running", "POSTGRES_PASSWORD"],
      "the wrong tag": [db({ image: "postgres:71" }), "postgres:71", "not found"],
      "too little memory": [db(limit("16Mi")), /memory/, "OOMKilled"],
      "no limit": [db({ resources: {} }), "at most 256Mi", lacks("Limits")],
      "no tag": [db({ image: "postgres" }), "with the tag 17", /Image: +postgres\n/],
      "no password": [db(variable("POSTGRES_HOST_AUTH_METHOD", "trust")), "password tea-time", "trust"],
    },
  },
});
