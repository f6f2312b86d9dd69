/** Models of operators for message queues, search and web UIs. */
import { condition, numberAt, textAt, type Custom } from "../kit/operands";
import type { ManagedKind } from "../kit/operator";
import { at, baseName, recordsIn } from "../kit/shared";
import { AMQP_PORT } from "../rabbitmq/tools";

const KAFKA = "quay.io/strimzi/kafka:0.49.1-kafka-4.1.1";
/** A Deployment and a Service of the same name, for simple applications. */
const page = (
  operator: string,
  kind: string,
  suffix: string,
  [name, image, port]: readonly [string, string, number],
): ManagedKind => ({
  image: operator,
  kind,
  desired(custom) {
    const labels = { app: custom.metadata.name, "app.kubernetes.io/managed-by": baseName(operator) };
    const whole = `${custom.metadata.name}${suffix}`;
    return {
      workloads: [
        { kind: "Deployment", name: whole, replicas: 1, labels, containers: [[name, image, port]] },
      ],
      services: [[`${custom.metadata.name}-${name === "jaeger" ? "query" : "service"}`, port, labels]],
    };
  },
});

/** Kafka node IDs are assigned across a cluster's pools, in pool name order. */
function firstId(custom: Custom, all: readonly Custom[]): number {
  const cluster = clusterOf(custom);
  return all
    .filter((other) => clusterOf(other) === cluster && other.metadata.name < custom.metadata.name)
    .reduce((sum, { spec }) => sum + numberAt(spec, "replicas", 1), 0);
}

const clusterOf = ({ metadata }: Custom): string => metadata.labels?.["strimzi.io/cluster"] ?? "";

export const OTHER_OPERATORS: readonly ManagedKind[] = [
  page("jaegertracing/jaeger-operator", "jaegertracing.io/v1 Jaeger jaegers", "", [
    "jaeger",
    "jaegertracing/all-in-one:1.76.0",
    16_686,
  ]),
  page(
    "ghcr.io/grafana/grafana-operator",
    "grafana.integreatly.org/v1beta1 Grafana grafanas",
    "-deployment",
    ["grafana", "docker.io/grafana/grafana:12.3.0", 3000],
  ),
  ...["v1", "v1beta2"].flatMap((version): ManagedKind[] => [
    {
      image: "quay.io/strimzi/operator",
      kind: `kafka.strimzi.io/${version} KafkaNodePool kafkanodepools`,
      desired(custom, all) {
        const cluster = clusterOf(custom);
        const [disk = at(custom.spec, "storage")] = recordsIn(at(custom.spec, "storage.volumes"));
        return {
          workloads: [
            {
              kind: "Pod",
              name: `${cluster}-${custom.metadata.name}`,
              replicas: numberAt(custom.spec, "replicas", 1),
              first: firstId(custom, all),
              labels: {
                "strimzi.io/cluster": cluster,
                "strimzi.io/name": `${cluster}-kafka`,
                "strimzi.io/kind": "Kafka",
              },
              containers: [["kafka", KAFKA, 9090, 9091, 9092, 9093]],
              resources: at(custom.spec, "resources"),
              disk:
                at(disk, "type") === "persistent-claim" ? ["data-0", textAt(disk, "size", "1Gi")] : undefined,
            },
          ],
        };
      },
    },
    {
      image: "quay.io/strimzi/operator",
      kind: `kafka.strimzi.io/${version} Kafka kafkas`,
      desired({ metadata: { name }, spec }) {
        const brokers = { "strimzi.io/cluster": name, "strimzi.io/name": `${name}-kafka` };
        const labels = { "strimzi.io/cluster": name, "strimzi.io/name": `${name}-entity-operator` };
        const operator = "quay.io/strimzi/operator:0.49.1";
        return {
          workloads: [
            {
              kind: "Deployment",
              name: labels["strimzi.io/name"],
              replicas: at(spec, "entityOperator") === undefined ? 0 : 1,
              labels,
              containers: [
                ["topic-operator", operator],
                ["user-operator", operator],
              ],
            },
          ],
          services: [
            [`${name}-kafka-bootstrap`, 9092, brokers],
            [`${name}-kafka-brokers`, 9092, brokers, "headless"],
          ],
        };
      },
      status: (_custom, ready, wanted) => ({ conditions: [condition("Ready", ready >= wanted)] }),
    },
  ]),
  {
    image: "rabbitmqoperator/cluster-operator quay.io/rabbitmqoperator/cluster-operator",
    kind: "rabbitmq.com/v1beta1 RabbitmqCluster rabbitmqclusters",
    desired({ metadata: { name }, spec }) {
      const labels = { "app.kubernetes.io/name": name, "app.kubernetes.io/component": "rabbitmq" };
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name: `${name}-server`,
            replicas: numberAt(spec, "replicas", 1),
            labels,
            containers: [
              ["rabbitmq", textAt(spec, "image", "rabbitmq:4.1.3-management"), AMQP_PORT, 15_672, 15_692],
            ],
            resources: at(spec, "resources"),
            disk: ["persistence", textAt(spec, "persistence.storage", "10Gi")],
          },
        ],
        services: [
          [`${name}-nodes`, 4369, labels, "headless"],
          [name, AMQP_PORT, labels],
        ],
        secrets: [
          [
            `${name}-default-user`,
            "password",
            { username: "default_user", host: name, port: String(AMQP_PORT) },
          ],
        ],
      };
    },
    status: (custom, ready, wanted) => ({
      conditions: ["AllReplicasReady", "ClusterAvailable", "NoWarnings", "ReconcileSuccess"].map((type) =>
        condition(type, ready >= wanted || type.startsWith("NoW") || type.startsWith("R")),
      ),
      binding: { name: `${custom.metadata.name}-default-user` },
    }),
  },
  {
    image: "docker.elastic.co/eck/eck-operator",
    kind: "elasticsearch.k8s.elastic.co/v1 Elasticsearch elasticsearches",
    desired({ metadata: { name }, spec }) {
      const cluster = { "elasticsearch.k8s.elastic.co/cluster-name": name };
      const image = `docker.elastic.co/elasticsearch/elasticsearch:${textAt(spec, "version", "9.2.2")}`;
      return {
        workloads: recordsIn(at(spec, "nodeSets")).map((set) => {
          const whole = `${name}-es-${textAt(set, "name", "default")}`;
          return {
            kind: "StatefulSet",
            name: whole,
            replicas: numberAt(set, "count", 1),
            labels: { ...cluster, "elasticsearch.k8s.elastic.co/statefulset-name": whole },
            containers: [["elasticsearch", textAt(spec, "image", image), 9200, 9300]],
            disk: ["elasticsearch-data", "1Gi"],
          };
        }),
        services: [
          [`${name}-es-http`, 9200, cluster],
          [`${name}-es-transport`, 9300, cluster, "headless"],
        ],
        secrets: [[`${name}-es-elastic-user`, "elastic"]],
      };
    },
    status: (custom, ready, wanted) => ({
      availableNodes: ready,
      health: ready < wanted ? "unknown" : "green",
      phase: ready < wanted ? "ApplyingChanges" : "Ready",
      version: textAt(custom.spec, "version", ""),
    }),
  },
  {
    image: "docker.elastic.co/eck/eck-operator",
    kind: "kibana.k8s.elastic.co/v1 Kibana kibanas",
    desired({ metadata: { name }, spec }) {
      const labels = { "common.k8s.elastic.co/type": "kibana", "kibana.k8s.elastic.co/name": name };
      const image = `docker.elastic.co/kibana/kibana:${textAt(spec, "version", "9.2.2")}`;
      const replicas = numberAt(spec, "count", 0);
      return {
        workloads: [
          { kind: "Deployment", name: `${name}-kb`, replicas, labels, containers: [["kibana", image, 5601]] },
        ],
        services: [[`${name}-kb-http`, 5601, labels]],
      };
    },
    status: (custom, ready, wanted) => ({
      availableNodes: ready,
      count: wanted,
      health: ready < wanted ? "red" : "green",
      version: textAt(custom.spec, "version", ""),
    }),
  },
  {
    image: "quay.io/keycloak/keycloak-operator",
    kind: "k8s.keycloak.org/v2alpha1 Keycloak keycloaks",
    desired({ metadata: { name }, spec }) {
      const labels = { app: "keycloak", "app.kubernetes.io/instance": name };
      const image = textAt(spec, "image", "quay.io/keycloak/keycloak:26.4.7");
      const replicas = numberAt(spec, "instances", 1);
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas,
            labels,
            containers: [["keycloak", image, 8443, 8080, 9000]],
          },
        ],
        services: [[`${name}-service`, 8443, labels]],
        secrets: [[`${name}-initial-admin`, "password", { username: "temp-admin" }]],
      };
    },
    status: (_custom, ready, wanted) => ({
      instances: ready,
      conditions: [condition("Ready", ready >= wanted), condition("HasErrors", false)],
    }),
  },
];
