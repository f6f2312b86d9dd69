/** The strings that a twin may keep. All others are redacted. */

const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

/** Fields that hold names, addresses, file paths or API enum values. */
export const KEPT_FIELDS = setOf(`
  accessModes action add address allocatedResourceStatuses apiGroup apiGroups apiVersion appProtocol architecture
  audience certificateChainPath cidr claimName clusterIP clusterIPs completedIndexes completionMode concurrencyPolicy
  conditionType container containerID containerName containerRuntimeVersion containers controller credentialBundlePath
  currentRevision currentVolumeAttributesClassName declaredFeatures devicePath dnsPolicy driver drop effect except
  externalIPs externalName externalTrafficPolicy failed failedIndexes fieldPath finalizers fsGroupChangePolicy fsType
  generateName gmsaCredentialSpecName handler health host hostIP hostname hostnameOverride hostnames hosts image
  imageID imagePullPolicy imageRef ingressClassName internalTrafficPolicy ip ipFamilies ipFamilyPolicy ipMode
  kernelVersion key keyPath keyType kind kubeProxyVersion kubeletConfigKey kubeletVersion labels level
  loadBalancerClass loadBalancerIP loadBalancerSourceRanges localhostProfile machineID managedBy matchLabelKeys
  matchLabels medium mismatchLabelKeys mountPath mountPropagation name names nameservers namespace namespaces
  nodeAffinityPolicy nodeName nodeSelector nodeTaintsPolicy nominatedNodeName nonResourceURLs operatingSystem operator
  osImage path pathType persistentVolumeReclaimPolicy phase podCIDR podCIDRs podGroupName podIP podManagementPolicy
  podReplacementPolicy policyTypes preemptionPolicy prefix priorityClassName procMount protocol providerID provisioner
  pullPolicy qosClass reclaimPolicy recursiveReadOnly reference request requestName resize resource resourceClaimName
  resourceClaimTemplateName resourceID resourceName resourceNames resourceVersion resources restartPolicy role
  runAsUserName runtimeClassName schedule schedulerName scheme scope scopeName scopes seLinuxChangePolicy searches
  secretName selectPolicy selector server service serviceAccount serviceAccountName serviceName sessionAffinity
  signerName status stopSignal storageClassName subPath subPathExpr subdomain succeeded succeededIndexes
  supplementalGroupsPolicy systemUUID targetVolumeAttributesClassName terminationMessagePath terminationMessagePolicy
  timeZone topologyKey trafficDistribution type uid unhealthyPodEvictionPolicy updateRevision user value values verbs
  volumeAttributesClassName volumeBindingMode volumeHandle volumeMode volumeName volumesInUse whenDeleted whenScaled
  whenUnsatisfiable workingDir`);

export const NGINX_ANNOTATION_PREFIX = "nginx.ingress.kubernetes.io/";

const under = (prefix: string, names: string): string[] => [...setOf(names)].map((name) => prefix + name);

/** Annotations that the simulation reads, by the form of their values. A key that ends in `/` is a prefix. */
const ANNOTATIONS: readonly (readonly [form: RegExp, keys: readonly string[]])[] = [
  [
    /^(?:true|false|yes|[-+\d,]+[kmg]?|[\d-]+T[\d:.+Z-]+)$/i,
    [
      ...under("deployment.kubernetes.io/", "revision revision-history desired-replicas max-replicas"),
      ...under(
        "batch.kubernetes.io/",
        "job-completion-index job-index-failure-count cronjob-scheduled-timestamp",
      ),
      ...under("pv.kubernetes.io/", "bind-completed bound-by-controller"),
      ...under(
        NGINX_ANNOTATION_PREFIX,
        `canary canary-weight canary-weight-total enable-cors cors-allow-credentials cors-max-age force-ssl-redirect
        ssl-redirect use-regex limit-rps limit-rpm limit-burst-multiplier proxy-body-size proxy-read-timeout
        session-cookie-max-age permanent-redirect-code temporal-redirect-code`,
      ),
      "controller.kubernetes.io/pod-deletion-cost",
      "deprecated.daemonset.template.generation",
      "ingressclass.kubernetes.io/is-default-class",
      "kubectl.kubernetes.io/restartedAt",
      "kubernetes.io/config.seen",
      "rbac.authorization.kubernetes.io/autoupdate",
      "storageclass.beta.kubernetes.io/is-default-class",
      "storageclass.kubernetes.io/is-default-class",
      "volumes.kubernetes.io/controller-managed-attach-detach",
    ],
  ],
  [
    /^[\w./-]+$/,
    [
      ...under("kubernetes.io/", "config.hash config.mirror config.source ingress.class"),
      ...under("service.kubernetes.io/", "topology-mode topology-aware-hints"),
      ...under("volume.kubernetes.io/", "selected-node storage-provisioner"),
      ...under("volume.beta.kubernetes.io/", "storage-class storage-provisioner"),
      ...under(
        NGINX_ANNOTATION_PREFIX,
        "affinity backend-protocol session-cookie-name upstream-vhost canary-by-header canary-by-cookie",
      ),
      "container.apparmor.security.beta.kubernetes.io/",
      "container.seccomp.security.alpha.kubernetes.io/",
      "cronjob.kubernetes.io/instantiate",
      "kubectl.kubernetes.io/default-container",
      "pv.kubernetes.io/provisioned-by",
      "seccomp.security.alpha.kubernetes.io/pod",
    ],
  ],
  [
    /^(?=.*[.:])[\da-f.:/, ]+$/i,
    [
      ...under(
        NGINX_ANNOTATION_PREFIX,
        "whitelist-source-range allowlist-source-range denylist-source-range",
      ),
      "alpha.kubernetes.io/provided-node-ip",
      "service.beta.kubernetes.io/load-balancer-source-ranges",
    ],
  ],
  [/^[/$][\w./$-]*$/, under(NGINX_ANNOTATION_PREFIX, "rewrite-target app-root")],
  [/^[\w./-]+=[\w./=, -]*$/, ["scheduler.alpha.kubernetes.io/node-selector"]],
];

const FORMS = new Map(ANNOTATIONS.flatMap(([form, keys]) => keys.map((key) => [key, form] as const)));

export const isKeptAnnotation = (key: string, value: string): boolean =>
  (FORMS.get(key) ?? FORMS.get(key.slice(0, key.indexOf("/") + 1)))?.test(value) === true;

/** Final words of variable and flag names that hold an address or identity. */
export const ADDRESS_NAMES = setOf(`
  addr address calls database db dbname domain endpoint host hostname hosts name namespace pgdatabase pghost pguser
  seeds server servers service uri url urls user username`);

/** Final words of the names of settings, for which a placeholder would break the program. */
export const SETTING_NAMES = setOf(`
  app bind class conf config count delay dir directory enabled exit file from interval leak level listen location
  maxmemory method mode ms opts path pgdata pgport policy port replicas replication resolution retention seconds size
  sleep startup timeout type workers`);

/** Words from the commands, settings and default paths of modelled programs. */
export const COMMON_WORDS = setOf(`
  true false yes no on off none all any auto default unknown debug info warn error dns env trust md5 scram-sha-256
  single-node standalone regional dev production infinity tcp udp http https localhost svc cluster local kubarium
  bin sbin usr etc var lib opt run tmp srv share www html data pgdata null log logs stdout stderr conf config d ini json
  yaml yml toml php index app api v1 v2 - health healthz healthy ready readyz readiness live livez liveness ping status
  metrics login version
  sh bash exec echo sleep tail cat test touch ls date curl wget nc nslookup pause httpd httpd-foreground
  docker-entrypoint agnhost netexec serve-hostname python python3 grpc_health_probe start serve agent
  postgres postgresql pg_isready psql mysql mysqld mysqladmin mariadb mariadb-admin root mongo mongod mongodb mongosh
  redis redis-server redis-cli rabbitmq-diagnostics amqp memcached haproxy cfg prometheus
  appendonly save port bind dir maxmemory maxmemory-policy allkeys-lru volatile-lru noeviction protected-mode
  replicaof slaveof requirepass masterauth
  nginx daemon quit reload events worker_processes worker_connections user pid include mime types sendfile
  keepalive_timeout gzip access_log error_log server server_name _ default_server listen location return upstream
  proxy_pass proxy_set_header proxy_http_version try_files stub_status host htm $host $uri $remote_addr x-real-ip
  coredns corefile errors lameduck kubernetes in-addr ip6 arpa pods insecure verified fallthrough ttl forward resolv
  max_concurrent cache disable success denial loop loadbalance hosts rewrite name
  kube-proxy cloud-controller-manager metrics-server internalip externalip hostname`);
