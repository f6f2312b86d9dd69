/** Models of database operators. */
import { condition, numberAt, textAt, type Custom, type Labels, type Workload } from "../kit/operands";
import type { ManagedKind } from "../kit/operator";
import { at, recordsIn } from "../kit/shared";

const nameOf = ({ metadata }: Custom): string => metadata.name;
const state = (ready: number, wanted: number, yes: string, no: string): string => (ready < wanted ? no : yes);

/** The storage request of the embedded claim spec at `path`. */
const sizeAt = (value: unknown, path: string): string =>
  textAt(value, `${path}.resources.requests.storage`, "1Gi");

/** The workload for a Percona MongoDB replica set. */
function replicaSet(custom: Custom, set: unknown, name: string, component: string): Workload {
  return {
    kind: "StatefulSet",
    name: `${nameOf(custom)}-${name}`,
    replicas: numberAt(set, "size", 3),
    labels: {
      "app.kubernetes.io/instance": nameOf(custom),
      "app.kubernetes.io/component": component,
      "app.kubernetes.io/replset": name,
    },
    containers: [["mongod", textAt(custom.spec, "image", "percona/percona-server-mongodb:8.0"), 27_017]],
    resources: at(set, "resources"),
    disk: ["mongod-data", sizeAt(set, "volumeSpec.persistentVolumeClaim")],
  };
}

export const DATABASE_OPERATORS: readonly ManagedKind[] = [
  {
    image: "ghcr.io/cloudnative-pg/cloudnative-pg",
    kind: "postgresql.cnpg.io/v1 Cluster clusters",
    desired({ metadata: { name }, spec }) {
      const cluster = { "cnpg.io/cluster": name };
      const role = (text: string): Labels => ({ "cnpg.io/instanceRole": text, role: text });
      const replicas = numberAt(spec, "instances", 1);
      const image = textAt(spec, "imageName", "ghcr.io/cloudnative-pg/postgresql:18.1-system-trixie");
      return {
        workloads: [
          {
            kind: "Pod",
            name,
            replicas,
            first: 1,
            labels: { ...cluster, "cnpg.io/podRole": "instance" },
            roles: [role("primary"), role("replica")],
            containers: [["postgres", image, 5432, 9187, 8000]],
            resources: at(spec, "resources"),
            disk: ["pgdata", textAt(spec, "storage.size", "1Gi")],
          },
        ],
        services: [
          [`${name}-rw`, 5432, { ...cluster, ...role("primary") }],
          [`${name}-ro`, 5432, { ...cluster, ...role("replica") }],
          [`${name}-r`, 5432, cluster],
        ],
        secrets: [
          [`${name}-app`, "password", { username: "app", dbname: "app", host: `${name}-rw`, port: "5432" }],
        ],
      };
    },
    status: (custom, ready, wanted) => ({
      instances: wanted,
      readyInstances: ready,
      currentPrimary: `${nameOf(custom)}-1`,
      phase: state(ready, wanted, "Cluster in healthy state", "Waiting for the instances to become active"),
      conditions: [condition("Ready", ready >= wanted)],
    }),
  },
  {
    image: "ghcr.io/zalando/postgres-operator registry.opensource.zalan.do/acid/postgres-operator",
    kind: "acid.zalan.do/v1 postgresql postgresqls",
    desired({ metadata: { name }, spec }) {
      const labels = { application: "spilo", "cluster-name": name };
      const first = { ...labels, "statefulset.kubernetes.io/pod-name": `${name}-0` };
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas: numberAt(spec, "numberOfInstances", 1),
            labels,
            containers: [
              ["postgres", textAt(spec, "dockerImage", "ghcr.io/zalando/spilo-18:4.1-p1"), 8008, 5432],
            ],
            resources: at(spec, "resources"),
            disk: ["pgdata", textAt(spec, "volume.size", "1Gi")],
          },
        ],
        services: [
          [name, 5432, first],
          [`${name}-repl`, 5432, labels],
        ],
        secrets: ["postgres", "standby"].map((user) => [
          `${user}.${name}.credentials.postgresql.acid.zalan.do`,
          "password",
          { username: user },
        ]),
      };
    },
    status: (_custom, ready, wanted) => ({
      PostgresClusterStatus: state(ready, wanted, "Running", "Creating"),
    }),
  },
  {
    image: "container-registry.oracle.com/mysql/community-operator mysql/mysql-operator",
    kind: "mysql.oracle.com/v2 InnoDBCluster innodbclusters",
    desired({ metadata: { name }, spec }) {
      const instance = { "mysql.oracle.com/cluster": name };
      const version = textAt(spec, "version", "9.5.0");
      const from = "container-registry.oracle.com/mysql/community";
      const labels = { ...instance, component: "mysqld" };
      const router = { ...instance, component: "mysqlrouter" };
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas: numberAt(spec, "instances", 1),
            labels,
            containers: [
              ["sidecar", `${from}-operator:${version}-2.2.6`],
              ["mysql", `${from}-server:${version}`, 3306, 33_060, 33_061],
            ],
            disk: ["datadir", sizeAt(spec, "datadirVolumeClaimTemplate")],
          },
          {
            kind: "Deployment",
            name: `${name}-router`,
            replicas: numberAt(spec, "router.instances", 0),
            labels: router,
            containers: [["router", `${from}-router:${version}`, 6446, 6447, 8443]],
          },
        ],
        services: [
          [`${name}-instances`, 3306, labels, "headless"],
          [name, 3306, router],
        ],
      };
    },
    status(custom, ready, wanted) {
      const onlineInstances = Math.min(ready, numberAt(custom.spec, "instances", 1));
      return { cluster: { status: state(ready, wanted, "ONLINE", "PENDING"), onlineInstances } };
    },
  },
  {
    image: "percona/percona-server-mongodb-operator perconalab/percona-server-mongodb-operator",
    kind: "psmdb.percona.com/v1 PerconaServerMongoDB perconaservermongodbs",
    desired(custom) {
      const sets = recordsIn(at(custom.spec, "replsets")).map((set) =>
        replicaSet(custom, set, textAt(set, "name", "rs0"), "mongod"),
      );
      const sharding = at(custom.spec, "sharding");
      const shards =
        at(sharding, "enabled") === true
          ? [
              replicaSet(custom, at(sharding, "configsvrReplSet"), "cfg", "cfg"),
              { ...replicaSet(custom, at(sharding, "mongos"), "mongos", "mongos"), disk: undefined },
            ]
          : [];
      const workloads = [...sets, ...shards];
      return { workloads, services: workloads.map(({ name, labels }) => [name, 27_017, labels, "headless"]) };
    },
    status: (custom, ready, wanted) => ({
      ready,
      size: wanted,
      state: state(ready, wanted, "ready", "initializing"),
      host: `${nameOf(custom)}-rs0.${custom.metadata.namespace}.svc.cluster.local`,
    }),
  },
  {
    image: "percona/percona-xtradb-cluster-operator perconalab/percona-xtradb-cluster-operator",
    kind: "pxc.percona.com/v1 PerconaXtraDBCluster perconaxtradbclusters",
    desired({ metadata: { name }, spec }) {
      const workloads = ["pxc", "haproxy", "proxysql"]
        .filter((part) => part === "pxc" || at(spec, `${part}.enabled`) === true)
        .map((part): Workload => {
          const labels = { "app.kubernetes.io/instance": name, "app.kubernetes.io/component": part };
          const image = textAt(spec, `${part}.image`, `percona/${part}:latest`);
          return {
            kind: "StatefulSet",
            name: `${name}-${part}`,
            replicas: numberAt(spec, `${part}.size`, 3),
            labels,
            containers: [[part, image, 3306]],
            resources: at(spec, `${part}.resources`),
            disk:
              part === "haproxy"
                ? undefined
                : ["datadir", sizeAt(spec, `${part}.volumeSpec.persistentVolumeClaim`)],
          };
        });
      return { workloads, services: workloads.map((workload) => [workload.name, 3306, workload.labels]) };
    },
    status: (custom, ready, wanted) => ({
      ready,
      size: wanted,
      state: state(ready, wanted, "ready", "initializing"),
      host: `${nameOf(custom)}-haproxy.${custom.metadata.namespace}`,
    }),
  },
  {
    image: "quay.io/mongodb/mongodb-kubernetes-operator quay.io/mongodb/mongodb-kubernetes",
    kind: "mongodbcommunity.mongodb.com/v1 MongoDBCommunity mongodbcommunity",
    desired({ metadata: { name }, spec }) {
      const labels = { app: `${name}-svc` };
      const version = textAt(spec, "version", "8.0.0");
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas: numberAt(spec, "members", 3),
            labels,
            containers: [
              ["mongod", `docker.io/mongodb/mongodb-community-server:${version}-ubi8`, 27_017],
              ["mongodb-agent", "quay.io/mongodb/mongodb-agent:108.0.6.8796-1"],
            ],
            disk: ["data-volume", "10G"],
          },
        ],
        services: [[labels.app, 27_017, labels, "headless"]],
      };
    },
    status: (custom, ready, wanted) => ({
      phase: state(ready, wanted, "Running", "Pending"),
      version: textAt(custom.spec, "version", ""),
      mongoUri: `mongodb://${nameOf(custom)}-0.${nameOf(custom)}-svc.${custom.metadata.namespace}.svc:27017`,
      currentMongoDBMembers: ready,
      currentStatefulSetReplicas: wanted,
    }),
  },
  {
    image: "cockroachdb/cockroach-operator",
    kind: "crdb.cockroachlabs.com/v1alpha1 CrdbCluster crdbclusters",
    desired({ metadata: { name }, spec }) {
      const labels = { "app.kubernetes.io/name": "cockroachdb", "app.kubernetes.io/instance": name };
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas: numberAt(spec, "nodes", 3),
            labels,
            containers: [
              ["db", textAt(spec, "image.name", "cockroachdb/cockroach:v25.4.1"), 26_258, 8080, 26_257],
            ],
            resources: at(spec, "resources"),
            disk: ["datadir", sizeAt(spec, "dataStore.pvc.spec")],
          },
        ],
        services: [
          [name, 26_258, labels, "headless"],
          [`${name}-public`, 26_257, labels],
        ],
      };
    },
    status: (_custom, ready, wanted) => ({ clusterStatus: state(ready, wanted, "Finished", "Starting") }),
  },
  {
    image: "quay.io/opstree/redis-operator ghcr.io/ot-container-kit/redis-operator/redis-operator",
    kind: "redis.redis.opstreelabs.in/v1beta2 Redis redis",
    desired({ metadata: { name }, spec }) {
      const labels = { app: name, redis_setup_type: "standalone", role: "standalone" };
      return {
        workloads: [
          {
            kind: "StatefulSet",
            name,
            replicas: 1,
            labels,
            containers: [
              [name, textAt(spec, "kubernetesConfig.image", "quay.io/opstree/redis:v7.0.15"), 6379],
            ],
            disk: [name, sizeAt(spec, "storage.volumeClaimTemplate.spec")],
          },
        ],
        services: [[name, 6379, labels]],
      };
    },
  },
];
