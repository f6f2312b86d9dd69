# Beside the first pod this is more memory than the quota has.
apiVersion: v1
kind: Pod
metadata:
  name: quota-mem-cpu-demo-2
spec:
  containers:
    - name: quota-mem-cpu-demo-2-ctr
      image: redis
      resources:
        requests: { memory: 700Mi, cpu: 400m }
        limits: { memory: 1Gi, cpu: 800m }
