# Two valid objects of each kind: the smallest, and one with many fields. No pod of them is ever scheduled, and no
# webhook is ever called. Quotas and limits come last, as they change what their namespace admits.

- apiVersion: v1
  kind: Pod
  smallest:
    spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
  rich:
    spec:
      schedulerName: nobody
      containers:
        - name: app
          image: nginx:1.27
          imagePullPolicy: Always
          workingDir: /a
          args: [a]
          terminationMessagePolicy: File
          ports: [{ name: http, containerPort: 80, hostPort: 8080, protocol: TCP }]
          env:
            - { name: A, value: a }
            - { name: B, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: C, valueFrom: { configMapKeyRef: { name: a, key: a } } }
            - { name: D, valueFrom: { secretKeyRef: { name: a, key: a } } }
            - name: E
              valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1m } }
          envFrom: [{ prefix: P_, configMapRef: { name: a } }]
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: "1", memory: 128Mi }
          resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }]
          volumeMounts:
            - name: e
              mountPath: /e
              subPath: a
              readOnly: true
              mountPropagation: None
          livenessProbe:
            httpGet:
              path: /
              port: 80
              scheme: HTTP
              httpHeaders: [{ name: A, value: a }]
            initialDelaySeconds: 1
            periodSeconds: 5
            timeoutSeconds: 1
            successThreshold: 1
            failureThreshold: 3
            terminationGracePeriodSeconds: 5
          readinessProbe: { tcpSocket: { port: http } }
          startupProbe: { exec: { command: ["true"] } }
          lifecycle:
            preStop: { sleep: { seconds: 5 } }
            postStart: { exec: { command: ["true"] } }
          securityContext:
            privileged: false
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsUser: 1000
            capabilities: { add: [NET_ADMIN], drop: [ALL] }
            appArmorProfile: { type: RuntimeDefault }
      restartPolicy: Always
      terminationGracePeriodSeconds: 10
      activeDeadlineSeconds: 9000
      dnsPolicy: ClusterFirst
      serviceAccountName: default
      automountServiceAccountToken: false
      hostname: a
      subdomain: b
      hostNetwork: false
      hostPID: false
      shareProcessNamespace: false
      nodeSelector: { disk: ssd }
      imagePullSecrets: [{ name: login }]
      os: { name: linux }
      dnsConfig:
        nameservers: [192.0.2.1]
        searches: [a.example]
        options: [{ name: ndots, value: "2" }]
      hostAliases: [{ ip: 192.0.2.2, hostnames: [a.example] }]
      readinessGates: [{ conditionType: example.com/a }]
      schedulingGates: [{ name: example.com/a }]
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        runAsNonRoot: true
        fsGroupChangePolicy: Always
        supplementalGroups: [5]
        seccompProfile: { type: RuntimeDefault }
        sysctls: [{ name: net.ipv4.tcp_syncookies, value: "1" }]
      tolerations:
        - key: a
          operator: Equal
          value: b
          effect: NoExecute
          tolerationSeconds: 60
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }]
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 5
              preference: { matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector: { matchExpressions: [{ key: app, operator: In, values: [a] }] }
              namespaces: [api]
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 5
              podAffinityTerm: { topologyKey: zone, labelSelector: { matchLabels: { app: a } } }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: a } }
          minDomains: 2
          nodeTaintsPolicy: Honor
      initContainers:
        - name: init
          image: busybox:1.36
          restartPolicy: Always
          command: [sleep, "9"]
      volumes:
        - { name: e, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        - { name: h, hostPath: { path: /a, type: Directory } }
        - name: c
          configMap: { name: a, defaultMode: 420, items: [{ key: a, path: a, mode: 256 }] }
        - { name: s, secret: { secretName: a } }
        - { name: p, persistentVolumeClaim: { claimName: a } }
        - { name: n, nfs: { server: nfs.example, path: /a } }
        - name: d
          downwardAPI: { items: [{ path: a, fieldRef: { fieldPath: metadata.labels } }] }
        - name: t
          projected: { sources: [{ serviceAccountToken: { path: t, expirationSeconds: 3600 } }] }

- apiVersion: v1
  kind: ConfigMap
  smallest: {}
  rich:
    metadata:
      labels: { app: a }
      annotations: { note: a }
      finalizers: [example.com/a]
      generateName: a-
    data: { a: b }
    binaryData: { c: YQ== }
    immutable: true

- apiVersion: v1
  kind: Secret
  smallest: {}
  rich:
    type: kubernetes.io/basic-auth
    data: { username: YQ== }
    stringData: { password: b }
    immutable: false

- apiVersion: v1
  kind: Service
  smallest: { spec: { ports: [{ port: 80 }] } }
  rich:
    spec:
      type: NodePort
      clusterIP: 10.96.0.77
      selector: { app: a }
      ports:
        - { name: a, port: 80, targetPort: 8080, protocol: TCP, appProtocol: http }
        - { name: b, port: 81, targetPort: http }
      sessionAffinity: ClientIP
      sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } }
      externalTrafficPolicy: Local
      internalTrafficPolicy: Cluster
      ipFamilyPolicy: SingleStack
      ipFamilies: [IPv4]
      publishNotReadyAddresses: true

- apiVersion: v1
  kind: Endpoints
  smallest: {}
  rich:
    subsets:
      - addresses: [{ ip: 192.0.2.1, hostname: a }]
        ports: [{ name: a, port: 80, protocol: TCP }]

- apiVersion: v1
  kind: ServiceAccount
  smallest: {}
  rich:
    automountServiceAccountToken: false
    imagePullSecrets: [{ name: a }]
    secrets: [{ name: a }]

- apiVersion: v1
  kind: PersistentVolumeClaim
  smallest:
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: none
      resources: { requests: { storage: 1Gi } }
  rich:
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: none
      resources: { requests: { storage: 1Gi } }
      volumeMode: Filesystem
      selector: { matchLabels: { app: a } }
      volumeName: absent

- apiVersion: v1
  kind: PersistentVolume
  smallest:
    spec:
      capacity: { storage: 1Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /a }
  rich:
    spec:
      capacity: { storage: 1Gi }
      accessModes: [ReadWriteOnce]
      local: { path: /a }
      storageClassName: other
      volumeMode: Filesystem
      persistentVolumeReclaimPolicy: Retain
      nodeAffinity:
        required:
          nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }]

- apiVersion: v1
  kind: Namespace
  smallest: {}
  rich:
    metadata: { labels: { pod-security.kubernetes.io/enforce: baseline } }
    spec: { finalizers: [kubernetes] }

- apiVersion: v1
  kind: Node
  smallest: {}
  rich:
    spec:
      unschedulable: true
      podCIDR: 10.244.200.0/24
      providerID: a://b
      taints: [{ key: a, value: b, effect: NoSchedule }]

- apiVersion: v1
  kind: PodTemplate
  smallest:
    template:
      metadata: { labels: { app: a } }
      spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }

- apiVersion: v1
  kind: ReplicationController
  smallest:
    spec:
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
  rich:
    spec:
      replicas: 1
      minReadySeconds: 1
      selector: { app: a }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }

- apiVersion: v1
  kind: Event
  smallest: { involvedObject: { kind: Pod, name: a, namespace: api } }
  rich:
    involvedObject: { kind: Pod, name: a, namespace: api }
    reason: A
    message: a
    type: Normal
    count: 1
    source: { component: a }

- apiVersion: apps/v1
  kind: Deployment
  smallest:
    spec:
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
  rich:
    spec:
      replicas: 1
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec:
          schedulerName: nobody
          containers: [{ name: app, image: nginx:1.27 }]
          restartPolicy: Always
      minReadySeconds: 5
      revisionHistoryLimit: 3
      progressDeadlineSeconds: 600
      paused: true
      strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0% } }

- apiVersion: apps/v1
  kind: ReplicaSet
  smallest:
    spec:
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
  rich:
    spec:
      replicas: 1
      minReadySeconds: 1
      selector: { matchExpressions: [{ key: app, operator: In, values: [a] }] }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }

- apiVersion: apps/v1
  kind: StatefulSet
  smallest:
    spec:
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
  rich:
    spec:
      replicas: 1
      serviceName: a
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec: { schedulerName: nobody, containers: [{ name: app, image: nginx:1.27 }] }
      podManagementPolicy: Parallel
      revisionHistoryLimit: 3
      minReadySeconds: 1
      ordinals: { start: 1 }
      updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
      persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
      volumeClaimTemplates:
        - metadata: { name: data }
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: none
            resources: { requests: { storage: 1Gi } }

- apiVersion: apps/v1
  kind: DaemonSet
  smallest:
    spec:
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec:
          schedulerName: nobody
          containers: [{ name: app, image: nginx:1.27 }]
          nodeSelector: { no: where }
  rich:
    spec:
      selector: { matchLabels: { app: a } }
      template:
        metadata: { labels: { app: a } }
        spec:
          schedulerName: nobody
          containers: [{ name: app, image: nginx:1.27 }]
          nodeSelector: { no: where }
      minReadySeconds: 1
      revisionHistoryLimit: 3
      updateStrategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }

- apiVersion: apps/v1
  kind: ControllerRevision
  smallest: { revision: 1, data: { a: b } }

- apiVersion: batch/v1
  kind: Job
  smallest:
    spec:
      template:
        metadata: { labels: { app: a } }
        spec:
          schedulerName: nobody
          containers: [{ name: app, image: nginx:1.27 }]
          restartPolicy: Never
  rich:
    spec:
      template:
        metadata: { labels: { app: a } }
        spec:
          schedulerName: nobody
          containers: [{ name: app, image: nginx:1.27 }]
          restartPolicy: Never
      completions: 3
      parallelism: 2
      backoffLimit: 4
      activeDeadlineSeconds: 9000
      ttlSecondsAfterFinished: 60
      completionMode: Indexed
      backoffLimitPerIndex: 1
      maxFailedIndexes: 2
      suspend: true
      podReplacementPolicy: Failed
      successPolicy: { rules: [{ succeededIndexes: 0-1, succeededCount: 1 }] }
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: { containerName: app, operator: In, values: [42] }
          - action: Ignore
            onPodConditions: [{ type: DisruptionTarget, status: "True" }]

- apiVersion: batch/v1
  kind: CronJob
  smallest:
    spec:
      schedule: 0 0 1 7 *
      jobTemplate:
        spec:
          template:
            metadata: { labels: { app: a } }
            spec:
              schedulerName: nobody
              containers: [{ name: app, image: nginx:1.27 }]
              restartPolicy: Never
  rich:
    spec:
      schedule: 0 0 1 7 *
      timeZone: Europe/Berlin
      concurrencyPolicy: Forbid
      startingDeadlineSeconds: 60
      suspend: true
      successfulJobsHistoryLimit: 1
      failedJobsHistoryLimit: 1
      jobTemplate:
        spec:
          template:
            metadata: { labels: { app: a } }
            spec:
              schedulerName: nobody
              containers: [{ name: app, image: nginx:1.27 }]
              restartPolicy: Never
          backoffLimit: 1

- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  smallest:
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: absent }
      maxReplicas: 3
  rich:
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: absent }
      minReplicas: 1
      maxReplicas: 3
      metrics:
        - type: Resource
          resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } }
        - type: Pods
          pods: { metric: { name: a }, target: { type: AverageValue, averageValue: "1" } }
      behavior:
        scaleDown:
          stabilizationWindowSeconds: 60
          selectPolicy: Max
          policies: [{ type: Pods, value: 1, periodSeconds: 60 }]

- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  name: old
  smallest:
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: absent }
      maxReplicas: 3
      targetCPUUtilizationPercentage: 50

- apiVersion: policy/v1
  kind: PodDisruptionBudget
  smallest: {}
  rich:
    spec:
      minAvailable: 50%
      selector: { matchLabels: { app: a } }
      unhealthyPodEvictionPolicy: AlwaysAllow

- apiVersion: networking.k8s.io/v1
  kind: Ingress
  smallest: { spec: { defaultBackend: { service: { name: a, port: { number: 80 } } } } }
  rich:
    spec:
      ingressClassName: a
      tls: [{ hosts: [a.example], secretName: a }]
      rules:
        - host: a.example
          http:
            paths:
              - path: /
                pathType: Prefix
                backend: { service: { name: a, port: { number: 80 } } }

- apiVersion: networking.k8s.io/v1
  kind: IngressClass
  smallest: { spec: { controller: example.com/a } }
  rich:
    spec:
      controller: example.com/a
      parameters: { apiGroup: example.com, kind: A, name: a, scope: Cluster }

- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  smallest: { spec: { podSelector: {} } }
  rich:
    spec:
      podSelector: { matchLabels: { app: a } }
      policyTypes: [Ingress, Egress]
      ingress:
        - from: [{ namespaceSelector: { matchLabels: { app: a } } }]
          ports: [{ protocol: TCP, port: 80, endPort: 90 }]
      egress: [{ to: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.0/28] } }] }]

- apiVersion: networking.k8s.io/v1
  kind: ServiceCIDR
  smallest: { spec: { cidrs: [10.96.5.0/24] } }

- apiVersion: networking.k8s.io/v1
  kind: IPAddress
  name: 192.0.2.7
  smallest: { spec: { parentRef: { group: example.com, resource: things, name: a } } }

- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  smallest: { addressType: IPv4 }
  rich:
    addressType: IPv4
    endpoints:
      - addresses: [192.0.2.1]
        hostname: a
        nodeName: worker-1
        conditions: { ready: true }
    ports: [{ name: a, port: 80, protocol: TCP }]

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  smallest: {}
  rich:
    rules: [{ apiGroups: [""], resources: [pods], verbs: [get], resourceNames: [a] }]

- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  smallest: {}
  rich:
    rules:
      - { apiGroups: [""], resources: [pods], verbs: [get] }
      - { nonResourceURLs: [/a], verbs: [get] }

- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  smallest: { roleRef: { kind: Role, name: a } }
  rich:
    subjects:
      - { kind: ServiceAccount, name: a, namespace: api }
      - { kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: a }

- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  smallest: { roleRef: { kind: ClusterRole, name: a } }
  rich:
    subjects:
      - { kind: ServiceAccount, name: a, namespace: api }
      - { kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a }

- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  smallest: { provisioner: example.com/a }
  rich:
    provisioner: example.com/a
    parameters: { a: b }
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a] }] }]

- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  smallest: { spec: {} }
  rich:
    spec:
      attachRequired: false
      podInfoOnMount: true
      fsGroupPolicy: File
      volumeLifecycleModes: [Persistent]

- apiVersion: storage.k8s.io/v1
  kind: CSINode
  smallest:
    spec:
      drivers:
        - name: a.example.com
          nodeID: a
          topologyKeys: [zone]
          allocatable: { count: 1 }

- apiVersion: storage.k8s.io/v1
  kind: CSIStorageCapacity
  smallest: { storageClassName: a, capacity: 1Gi }

- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  smallest:
    spec:
      attacher: a.example.com
      nodeName: absent
      source: { persistentVolumeName: absent }

- apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  smallest: { driverName: a.example.com, parameters: { a: b } }

- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  smallest: { value: 5 }
  rich: { value: 5, preemptionPolicy: Never, description: a, globalDefault: false }

- apiVersion: coordination.k8s.io/v1
  kind: Lease
  smallest: {}
  rich:
    spec:
      holderIdentity: a
      leaseDurationSeconds: 15
      leaseTransitions: 1
      renewTime: 2026-01-01T00:00:00.000000Z

- apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  smallest: { handler: a }
  rich:
    handler: a
    overhead: { podFixed: { cpu: "1" } }
    scheduling: { nodeSelector: { a: b }, tolerations: [{ key: a, operator: Exists }] }

- apiVersion: events.k8s.io/v1
  kind: Event
  name: new
  smallest:
    eventTime: 2026-01-01T00:00:00.000000Z
    reportingController: example.com/a
    reportingInstance: a
    action: A
    reason: A
    type: Normal
    regarding: { kind: Pod, name: a, namespace: api }

- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  smallest:
    spec:
      request: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWE1IOENBUUF3SFRFTk1Bc0dBMVVFQXd3RWFtRn\
        VaVEVNTUFvR0ExVUVDZ3dEWkdWMk1Ga3dFd1lIS29aSQp6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVNcklTZE9JdjZl\
        VmtMd1BLQ25oSkZNcE9rM0ZYY3pyLzNwcGgzTTFOCjRxYkZaS0hEQVREemFobzFianJ0RThjS1J6anVOd3JxNkpZNk\
        55MWhpT0ZMeHFBQU1Bb0dDQ3FHU000OUJBTUMKQTBnQU1FVUNJUURoSGtlT05WNG9lMm0rcTJ3eW01bHBhSGhjYnNQ\
        V0NaTmY4R3ZQcXFVRVZBSWdDTGR4cnB6QQpGZ1dhM1ZPS1kvUEdhYnV5U3l4NWNZczFLbis3a041UERpST0KLS0tLS\
        1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="
      signerName: kubernetes.io/kube-apiserver-client
      usages: [client auth]
      expirationSeconds: 3600

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  smallest:
    webhooks:
      - name: a.example.com
        clientConfig: { url: https://hook.invalid/a }
        sideEffects: None
        admissionReviewVersions: [v1]
  rich:
    webhooks:
      - name: a.example.com
        clientConfig: { url: https://hook.invalid/a }
        sideEffects: None
        admissionReviewVersions: [v1]
        rules:
          - apiGroups: [nothing.example.com]
            apiVersions: [v1]
            operations: [CREATE]
            resources: [things]
            scope: "*"
        failurePolicy: Ignore
        matchPolicy: Exact
        timeoutSeconds: 5
        namespaceSelector: { matchLabels: { app: a } }
        matchConditions: [{ name: a, expression: "true" }]

- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  smallest:
    webhooks:
      - name: a.example.com
        clientConfig: { url: https://hook.invalid/a }
        sideEffects: None
        admissionReviewVersions: [v1]
  rich:
    webhooks:
      - name: a.example.com
        clientConfig: { url: https://hook.invalid/a }
        sideEffects: None
        admissionReviewVersions: [v1]
        reinvocationPolicy: Never

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  smallest:
    spec:
      failurePolicy: Fail
      matchConstraints:
        resourceRules:
          - apiGroups: [nothing.example.com]
            apiVersions: [v1]
            operations: [CREATE]
            resources: [things]
            scope: "*"
      validations: [{ expression: "true", message: a, reason: Invalid }]

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  smallest: { spec: { policyName: absent, validationActions: [Deny] } }

- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  name: things.example.com
  smallest:
    spec:
      group: example.com
      scope: Namespaced
      names: { plural: things, kind: Thing, shortNames: [th] }
      versions:
        - name: v1
          served: true
          storage: true
          subresources: { status: {} }
          additionalPrinterColumns: [{ name: Size, type: integer, jsonPath: .spec.size }]
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [size]
                  properties: { size: { type: integer, minimum: 1, default: 1 } }

- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  name: v1.nothing.example.com
  smallest:
    spec:
      group: nothing.example.com
      version: v1
      groupPriorityMinimum: 100
      versionPriority: 10

- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  smallest:
    spec:
      priorityLevelConfiguration: { name: catch-all }
      matchingPrecedence: 9000
      distinguisherMethod: { type: ByUser }
      rules:
        - subjects: [{ kind: User, user: { name: nobody } }]
          nonResourceRules: [{ verbs: [get], nonResourceURLs: [/a] }]

- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  smallest:
    spec:
      type: Limited
      limited:
        nominalConcurrencyShares: 1
        limitResponse: { type: Queue, queuing: { queues: 8, handSize: 2, queueLengthLimit: 5 } }

- apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  smallest: { spec: { selectors: [{ cel: { expression: "true" } }] } }

- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  smallest:
    spec:
      devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu.example.com } }] }

- apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  smallest:
    spec:
      spec:
        devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu.example.com } }] }

- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  smallest:
    spec:
      driver: a.example.com
      allNodes: true
      pool: { name: a, generation: 1, resourceSliceCount: 1 }
      devices: [{ name: a }]

- apiVersion: v1
  kind: ResourceQuota
  smallest: {}
  rich:
    spec:
      hard: { pods: "50", requests.cpu: "4" }
      scopes: [NotTerminating]
      scopeSelector:
        matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [a] }]

- apiVersion: v1
  kind: LimitRange
  smallest: { spec: { limits: [] } }
  rich:
    spec:
      limits:
        - type: Container
          min: { cpu: 10m }
          max: { cpu: "2" }
          default: { cpu: "1" }
          defaultRequest: { cpu: 500m }
          maxLimitRequestRatio: { cpu: "4" }
