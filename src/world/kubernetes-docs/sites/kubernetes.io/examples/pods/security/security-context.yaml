apiVersion: v1
kind: Pod
metadata:
  name: security-context-demo
spec:
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    fsGroup: 2000
    supplementalGroups: [4000]
  containers:
    - name: sec-ctx-demo
      image: busybox:1.28
      command: [sh, -c, sleep 1h]
      securityContext: { allowPrivilegeEscalation: false }
      volumeMounts:
        - { name: sec-ctx-vol, mountPath: /data/demo }
  volumes:
    - name: sec-ctx-vol
      emptyDir: {}
