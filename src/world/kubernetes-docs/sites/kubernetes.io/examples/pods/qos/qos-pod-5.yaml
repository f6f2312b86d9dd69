apiVersion: v1
kind: Pod
metadata:
  name: qos-demo-5
  namespace: qos-example
spec:
  containers:
    - name: qos-demo-ctr-5
      image: nginx
      resources:
        requests: { memory: 200Mi, cpu: 700m }
        limits: { memory: 200Mi, cpu: 700m }
