apiVersion: v1
kind: Pod
metadata:
  name: image-volume
spec:
  containers:
    - name: shell
      image: debian
      command: [sleep, infinity]
      volumeMounts:
        - { name: volume, mountPath: /volume }
  volumes:
    - name: volume
      image: { reference: "quay.io/crio/artifact:v2", pullPolicy: IfNotPresent }
