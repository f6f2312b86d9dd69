apiVersion: v1
kind: Pod
metadata:
  name: test
spec:
  containers:
    - name: test
      image: nginx
      volumeMounts:
        # One folder and one file of the same volume.
        - { name: config, mountPath: /usr/share/nginx/html, subPath: html }
        - { name: config, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf }
  volumes:
    - name: config
      persistentVolumeClaim: { claimName: task-pv-claim }
