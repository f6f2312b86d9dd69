apiVersion: v1
kind: Service
metadata:
  name: zk-hs
  labels: { app: zk }
spec:
  clusterIP: None
  selector: { app: zk }
  ports:
    - { name: server, port: 2888 }
    - { name: leader-election, port: 3888 }
---
apiVersion: v1
kind: Service
metadata:
  name: zk-cs
  labels: { app: zk }
spec:
  selector: { app: zk }
  ports:
    - { name: client, port: 2181 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk-pdb
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: zk }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  serviceName: zk-hs
  replicas: 3
  selector:
    matchLabels: { app: zk }
  updateStrategy: { type: RollingUpdate }
  podManagementPolicy: OrderedReady
  template:
    metadata:
      labels: { app: zk }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: zk }
      securityContext: { runAsUser: 1000, fsGroup: 1000 }
      containers:
        - name: kubernetes-zookeeper
          image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
          resources:
            requests: { cpu: "0.5", memory: 1Gi }
          ports:
            - { name: client, containerPort: 2181 }
            - { name: server, containerPort: 2888 }
            - { name: leader-election, containerPort: 3888 }
          command:
            - sh
            - -c
            - start-zookeeper --servers=3 --data_dir=/var/lib/zookeeper/data --data_log_dir=/var/lib/zookeeper/data/log
              --conf_dir=/opt/zookeeper/conf --client_port=2181 --tick_time=2000 --init_limit=10 --sync_limit=5
              --max_client_cnxns=60 --snap_retain_count=3 --purge_interval=12 --log_level=INFO
          readinessProbe: &ready
            exec:
              command: [sh, -c, zookeeper-ready 2181]
            initialDelaySeconds: 10
            timeoutSeconds: 5
          livenessProbe: *ready
          volumeMounts:
            - { name: datadir, mountPath: /var/lib/zookeeper }
  volumeClaimTemplates:
    - metadata:
        name: datadir
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
