apiVersion: v1
kind: Pod
metadata:
  name: two-containers
spec:
  restartPolicy: Never
  containers:
    - name: nginx-container
      image: nginx
      volumeMounts:
        - { name: shared-data, mountPath: /usr/share/nginx/html }
    # Writes the page, and ends.
    - name: debian-container
      image: debian
      command: [/bin/sh]
      args: [-c, echo Hello from the debian container > /pod-data/index.html]
      volumeMounts:
        - { name: shared-data, mountPath: /pod-data }
  volumes:
    - name: shared-data
      emptyDir: {}
