apiVersion: v1
kind: Pod
metadata:
  name: www
  labels: { app: www }
spec:
  initContainers:
    - name: download
      image: bitnami/git
      command: [git, clone, "https://github.com/mdn/beginner-html-site-scripted", /var/lib/data]
      volumeMounts:
        - { name: source, mountPath: /var/lib/data }
  containers:
    - name: run
      image: docker.io/centos/httpd
      ports:
        - containerPort: 80
      volumeMounts:
        - { name: source, mountPath: /var/www/html }
  volumes:
    - name: source
      emptyDir: {}
