apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
  labels: { app: cassandra }
spec:
  serviceName: cassandra
  replicas: 3
  selector:
    matchLabels: { app: cassandra }
  template:
    metadata:
      labels: { app: cassandra }
    spec:
      terminationGracePeriodSeconds: 500
      containers:
        - name: cassandra
          image: gcr.io/google-samples/cassandra:v13
          ports:
            - { name: intra-node, containerPort: 7000 }
            - { name: tls-intra-node, containerPort: 7001 }
            - { name: jmx, containerPort: 7199 }
            - { name: cql, containerPort: 9042 }
          resources:
            limits: { cpu: 500m, memory: 1Gi }
            requests: { cpu: 500m, memory: 1Gi }
          securityContext:
            capabilities: { add: [IPC_LOCK] }
          lifecycle:
            preStop:
              exec:
                command: [/bin/sh, -c, nodetool drain]
          env:
            - { name: MAX_HEAP_SIZE, value: 512M }
            - { name: HEAP_NEWSIZE, value: 100M }
            - { name: CASSANDRA_SEEDS, value: cassandra-0.cassandra.default.svc.cluster.local }
            - { name: CASSANDRA_CLUSTER_NAME, value: K8Demo }
            - { name: CASSANDRA_DC, value: DC1-K8Demo }
            - { name: CASSANDRA_RACK, value: Rack1-K8Demo }
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
          readinessProbe:
            exec:
              command: [/bin/bash, -c, /ready-probe.sh]
            initialDelaySeconds: 15
            timeoutSeconds: 5
          volumeMounts:
            - { name: cassandra-data, mountPath: /cassandra_data }
  volumeClaimTemplates:
    - metadata:
        name: cassandra-data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: fast
        resources:
          requests: { storage: 1Gi }
---
# Volumes for it, as minikube makes them.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: disk.csi.kubarium.dev
parameters: { type: pd-ssd }
