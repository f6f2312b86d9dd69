apiVersion: v1
kind: Pod
metadata:
  name: busybox
  namespace: default
spec:
  restartPolicy: Always
  containers:
    - name: busybox
      image: busybox:1.28
      imagePullPolicy: IfNotPresent
      command: [sleep, "3600"]
