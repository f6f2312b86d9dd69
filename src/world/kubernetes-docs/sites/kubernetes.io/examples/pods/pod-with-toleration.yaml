apiVersion: v1
kind: Pod
metadata:
  name: nginx
  labels: { env: test }
spec:
  tolerations:
    - { key: example-key, operator: Exists, effect: NoSchedule }
  containers:
    - name: nginx
      image: nginx
      imagePullPolicy: IfNotPresent
