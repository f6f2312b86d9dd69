# Over what the LimitRange allows.
apiVersion: v1
kind: Pod
metadata:
  name: constraints-mem-demo-2
spec:
  containers:
    - name: constraints-mem-demo-2-ctr
      image: nginx
      resources:
        requests: { memory: 800Mi }
        limits: { memory: 1.5Gi }
