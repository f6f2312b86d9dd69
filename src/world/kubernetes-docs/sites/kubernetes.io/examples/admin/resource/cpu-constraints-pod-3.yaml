# Under what the LimitRange asks for.
apiVersion: v1
kind: Pod
metadata:
  name: constraints-cpu-demo-3
spec:
  containers:
    - name: constraints-cpu-demo-3-ctr
      image: nginx
      resources:
        requests: { cpu: 100m }
        limits: { cpu: 800m }
