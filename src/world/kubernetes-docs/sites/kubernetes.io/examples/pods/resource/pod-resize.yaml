apiVersion: v1
kind: Pod
metadata:
  name: resize-demo
spec:
  containers:
    - name: pause
      image: registry.k8s.io/pause:3.8
      resizePolicy:
        - { resourceName: cpu, restartPolicy: NotRequired }
        - { resourceName: memory, restartPolicy: RestartContainer }
      resources:
        requests: { memory: 200Mi, cpu: 700m }
        limits: { memory: 200Mi, cpu: 700m }
