apiVersion: apps/v1
kind: Deployment
metadata:
  name: snowflake
  labels: { app: snowflake }
spec:
  replicas: 2
  selector:
    matchLabels: { app: snowflake }
  template:
    metadata:
      # The page has asked for them by each of these.
      labels: { app: snowflake, run: snowflake, app.kubernetes.io/name: snowflake }
    spec:
      containers:
        - name: snowflake
          image: registry.k8s.io/serve_hostname
