import { expect, it } from "vitest";
import { taskMessage } from "../../app/i18n/lab-results";
import { runTest } from "../../app/labs/run-test";
import { testSubmission } from "../../app/labs/test-submission";
import { solutionOf } from "../../app/lessons/format/lab";
import { resultLabOf, withVerdicts } from "../../app/lessons/results/lab-record";
import { loadLab, messageOf } from "./lab-suite";
import { labWith, object, workload, yaml } from "./submission-fixtures";

const served = (container: object, port: number, app = "mine"): string =>
  yaml(
    workload("Deployment", "mine", 1, { name: "main", ...container }),
    object("v1", "Service", "mine", { spec: { selector: { app }, ports: [{ port }] } }),
  );
const redis = (line: string): string => served({ image: "redis:7", args: line.split(" ") }, 6379);
const nginx = (text: string): string =>
  served(
    {
      image: "nginx:1.27",
      command: ["sh", "-c", "printenv SITE > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'"],
      env: [{ name: "SITE", value: `server { root /usr/share/nginx/html; ${text} }` }],
    },
    80,
  );

const probed = (line: string): string =>
  served({ image: "nginx:1.27", readinessProbe: { exec: { command: line.split(" ") } } }, 80);

const GET = "send a request from pod client to http://mine/\n- It responds `request.ok is yes`";
const cli = (line: string, reply: string): string =>
  `- It replies \`kubectl exec deployment/mine -- redis-cli ${line} is ${reply}\``;
const SET = cli("set a 1", "OK");
const PASSES = /^$/;
const FAILS = /^Expected/;
const untested = (subject: string): RegExp =>
  new RegExp(`^This task cannot be tested\\. mine\\.yaml, line \\d+: .*${subject}`);

const CASES: Readonly<Record<string, readonly [files: string, test: string, message: RegExp]>> = {
  "a rewrite of the requested path": [nginx("rewrite ^/$ /gone;"), GET, untested("rewrite")],
  "tuning, and directives for other paths": [
    nginx("gzip on; expires 1h; rewrite ^/old /; location /a { internal; } add_header Id $request_id;"),
    GET,
    PASSES,
  ],
  "a Redis setting that the test does not need": [redis("--hz 20 --rename-command FLUSHALL x"), SET, PASSES],
  "a stand-in that the failed request does not reach": [
    served({ image: "caddy:2" }, 80, "other"),
    GET,
    FAILS,
  ],
  "a command that the model lacks": [redis("--hz 20"), cli("sadd a b", "1"), untested("SADD")],
  "a wrong image without a model": [
    served({ image: "caddy:2" }, 80),
    "- It is nginx `mine.image has nginx`",
    FAILS,
  ],
  "a renamed command": [redis("--rename-command SET put"), SET, untested("rename-command SET")],
  "a user with few rights": [redis("--user default nopass ~* +get"), SET, untested("user default")],
  "a variable as the root": [
    nginx("location / { set $a /usr/share/nginx/html; root $a; }"),
    GET,
    untested("\\$a"),
  ],
  "an error page that does not exist": [
    nginx("error_page 404 /404.html; location / { return 404; }"),
    GET,
    FAILS,
  ],
  "an option that a tool's model lacks": [probed("wc --files0-from=/dev/null"), GET, untested("wc: ")],
  "a program of the real image in a probe": [probed("perl -e 1"), GET, untested("perl")],
  "a program of the real image as the command": [
    served({ image: "redis:7", command: ["setpriv", "--reuid=redis", "redis-server"] }, 6379),
    SET,
    untested("setpriv"),
  ],
  "a program that the real image lacks too": [probed("wget localhost"), GET, FAILS],
  "a Service's wrong port in front of a stand-in": [served({ image: "caddy:2" }, 8080), GET, FAILS],
  "rights, beside a stand-in of the account's name": [
    served({ image: "caddy:2" }, 80),
    "let earlier be serviceaccount mine.rights\n" +
      "- It may list `kubectl auth can-i list pods --as=system:serviceaccount:default:mine is yes`",
    FAILS,
  ],
  "a location that nginx would refuse": [nginx("location / { } location / { }"), GET, untested("location /")],
  "an index page in a location with another root": [
    nginx("location ~ html$ { root /srv; }"),
    GET,
    untested("location ~ html"),
  ],
  "a fallback page in a closed location": [
    nginx("location / { try_files /none /50x.html; } location = /50x.html { deny all; }"),
    GET,
    untested("location = /50x.html"),
  ],
  "an index page in a location that only sets headers": [
    nginx("location ~ html$ { expires -1; }"),
    GET,
    PASSES,
  ],
};

for (const [name, [files, test, message]] of Object.entries(CASES))
  it(`decides on ${name}`, async () => {
    expect(await messageOf(labWith(test), "task", files)).toMatch(message);
  });

const files = [{ name: "mine.yaml", text: redis("--min-replicas-to-write 1") }];

it("keeps untested in the progress and the result file, until the task passes", async () => {
  const work = { id: "shop", lab: labWith(SET), files };
  const record = withVerdicts(
    undefined,
    work,
    await testSubmission(work.lab, files, { execute: runTest }),
    "",
  );
  expect(resultLabOf(work, record).tasks).toEqual([{ id: "task", passed: false, untested: true }]);
  const passed = [{ id: "task", passed: true }];
  expect(resultLabOf(work, withVerdicts(record, work, passed, "")).tasks).toEqual(passed);
});

it("fails a task if one run cannot be tested, and a later one fails", async () => {
  const lab = labWith(`${SET}\n\`\`\`\n\n\`\`\`test\n- It exists \`service other.there is yes\``);
  const results = await testSubmission(lab, files, { execute: runTest, isBrief: true });
  expect(results.map((result) => [result.untested, taskMessage(lab, result)])).toEqual([
    [undefined, expect.stringMatching(FAILS)],
  ]);
});

it("cannot test an Ingress with a Traefik middleware, but tests the other tasks", async () => {
  const lab = await loadLab("networking");
  const annotation = "annotations: { traefik.ingress.kubernetes.io/router.middlewares: login@file }";
  const text = solutionOf(lab)
    .map((file) => file.text)
    .join("\n---\n")
    .replace("kind: Ingress\nmetadata:", `$&\n  ${annotation}`);
  expect(await messageOf(lab, "ingress", text)).toMatch(untested("router.middlewares"));
  expect(await messageOf(lab, "ports", text)).toBe("");
});
