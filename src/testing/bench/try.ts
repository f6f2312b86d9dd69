/** Benchmarks `kubarium try` end to end on seven healthy workloads (13 scenarios). */
import { execFileSync } from "node:child_process";
import type { Measurement } from "./measure";

const WORKLOADS = 7;
const TRY = "node .ci/start.mjs try";

const manifestOf = (name: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 3
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: ${name} } }
      containers:
        - name: c
          image: acme/${name}:1.0
          ports: [{ containerPort: 8080 }]
          resources: { requests: { cpu: 100m, memory: 128Mi } }
          readinessProbe: { httpGet: { path: /ready, port: 8080 } }
          livenessProbe: { httpGet: { path: /live, port: 8080 } }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80, targetPort: 8080 }] }
`;

export function tryCase(): Measurement[] {
  const input = Array.from({ length: WORKLOADS }, (_, i) => manifestOf(`app${i}`)).join("---");
  // The first call builds the program.
  execFileSync("sh", ["-c", `${TRY} --help`]);
  const times = execFileSync("sh", ["-c", `${TRY} - >/dev/null && times`], { input, encoding: "utf8" });
  const seconds = [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, m, s]) => sum + 60 * Number(m) + Number(s),
    0,
  );
  return [{ name: "try.cpu_ms", value: 1000 * seconds, unit: "ms" }];
}
