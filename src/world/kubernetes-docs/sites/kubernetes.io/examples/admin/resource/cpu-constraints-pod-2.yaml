# Over what the LimitRange allows.
apiVersion: v1
kind: Pod
metadata:
  name: constraints-cpu-demo-2
spec:
  containers:
    - name: constraints-cpu-demo-2-ctr
      image: nginx
      resources:
        requests: { cpu: 500m }
        limits: { cpu: "1.5" }
