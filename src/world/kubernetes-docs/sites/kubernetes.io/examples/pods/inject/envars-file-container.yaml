apiVersion: v1
kind: Pod
metadata:
  name: envfile-test-pod
spec:
  restartPolicy: Never
  initContainers:
    - name: setup-envfile
      image: nginx
      command: [sh, -c, "printf \"DB_ADDRESS='address'\\nREST_ENDPOINT='endpoint'\\n\" > /data/config.env"]
      volumeMounts:
        - { name: config, mountPath: /data }
  containers:
    - name: use-envfile
      image: nginx
      command: [/bin/sh, -c, env]
      env:
        - name: DB_ADDRESS
          valueFrom:
            fileKeyRef: { path: config.env, volumeName: config, key: DB_ADDRESS, optional: false }
  volumes:
    - { name: config, emptyDir: {} }
