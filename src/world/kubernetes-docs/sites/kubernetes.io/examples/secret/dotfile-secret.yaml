apiVersion: v1
kind: Secret
metadata:
  name: dotfile-secret
data:
  .secret-file: dmFsdWUtMg0KDQo=
---
apiVersion: v1
kind: Pod
metadata:
  name: secret-dotfiles-pod
spec:
  containers:
    - name: dotfile-test-container
      image: registry.k8s.io/busybox
      command: [ls, -l, /etc/secret-volume]
      volumeMounts:
        - { name: secret-volume, mountPath: /etc/secret-volume, readOnly: true }
  volumes:
    - { name: secret-volume, secret: { secretName: dotfile-secret } }
