apiVersion: v1
kind: Pod
metadata:
  name: read-only-fs-tmp-mount
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      securityContext: { readOnlyRootFilesystem: true }
      volumeMounts:
        - { name: tmp-volume, mountPath: /tmp }
  volumes:
    - name: tmp-volume
      emptyDir: {}
