/** The sample application: `web` calls `api`, which calls `db`. Users call only `default/web`. */

export const THREE_TIER_PATH = "/root/three-tier.yaml";

const httpTier = (name: string, replicas: number, upstream: string, serviceType: string): string => `\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  namespace: default
  labels:
    app: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
      - name: ${name}
        image: kubarium/web:1.0
        env:
        - name: UPSTREAM
          value: ${upstream}
        ports:
        - containerPort: 8080
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
          limits:
            memory: 256Mi
        readinessProbe:
          httpGet:
            path: /healthz
            port: 8080
          periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
  namespace: default
  labels:
    app: ${name}
spec:
  type: ${serviceType}
  selector:
    app: ${name}
  ports:
  - port: 80
    targetPort: 8080`;

export const THREE_TIER_MANIFEST = `\
# web calls api, which connects to db. kubarium/web calls UPSTREAM for each request
# except /healthz, and returns 502 if that call fails.
apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: default
  labels:
    app: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: default
  labels:
    app: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: db
        image: redis:7-alpine
        ports:
        - containerPort: 6379
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
---
${httpTier("api", 2, "tcp://db:6379", "ClusterIP")}
---
${httpTier("web", 3, "http://api/", "LoadBalancer")}
`;
