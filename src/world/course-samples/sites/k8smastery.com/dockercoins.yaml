apiVersion: apps/v1
kind: Deployment
metadata: { name: hasher, labels: { app: hasher } }
spec:
  selector: { matchLabels: { app: hasher } }
  template:
    metadata: { labels: { app: hasher } }
    spec: { containers: [{ name: hasher, image: "dockercoins/hasher:v0.1" }] }
---
apiVersion: v1
kind: Service
metadata: { name: hasher, labels: { app: hasher } }
spec: { selector: { app: hasher }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: redis, labels: { app: redis } }
spec:
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec: { containers: [{ name: redis, image: "redis" }] }
---
apiVersion: v1
kind: Service
metadata: { name: redis, labels: { app: redis } }
spec: { selector: { app: redis }, ports: [{ port: 6379 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: rng, labels: { app: rng } }
spec:
  selector: { matchLabels: { app: rng } }
  template:
    metadata: { labels: { app: rng } }
    spec: { containers: [{ name: rng, image: "dockercoins/rng:v0.1" }] }
---
apiVersion: v1
kind: Service
metadata: { name: rng, labels: { app: rng } }
spec: { selector: { app: rng }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: webui, labels: { app: webui } }
spec:
  selector: { matchLabels: { app: webui } }
  template:
    metadata: { labels: { app: webui } }
    spec: { containers: [{ name: webui, image: "dockercoins/webui:v0.1" }] }
---
apiVersion: v1
kind: Service
metadata: { name: webui, labels: { app: webui } }
spec: { type: NodePort, selector: { app: webui }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker, labels: { app: worker } }
spec:
  selector: { matchLabels: { app: worker } }
  template:
    metadata: { labels: { app: worker } }
    spec: { containers: [{ name: worker, image: "dockercoins/worker:v0.1" }] }
