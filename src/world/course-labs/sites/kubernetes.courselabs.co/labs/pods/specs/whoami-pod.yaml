apiVersion: v1
kind: Pod
metadata: { name: whoami }
spec:
  containers: [{ name: app, image: "sixeyed/whoami:24.07" }]
