apiVersion: v1
kind: Service
metadata:
  name: deathstar
spec:
  selector: { org: empire, class: deathstar }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: deathstar
spec:
  replicas: 2
  selector:
    matchLabels: { org: empire, class: deathstar }
  template:
    metadata:
      labels: { org: empire, class: deathstar }
    spec:
      containers: [{ name: deathstar, image: "quay.io/cilium/starwars:v2.3" }]
---
apiVersion: v1
kind: Pod
metadata:
  name: tiefighter
  labels: { org: empire, class: tiefighter }
spec:
  containers: [{ name: spaceship, image: "quay.io/cilium/json-mock:v1.3.8" }]
---
apiVersion: v1
kind: Pod
metadata:
  name: xwing
  labels: { org: alliance, class: xwing }
spec:
  containers: [{ name: spaceship, image: "quay.io/cilium/json-mock:v1.3.8" }]
