apiVersion: v1
kind: Pod
metadata:
  name: random-generator
  labels: { app: random-generator }
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      envFrom:
        - prefix: CONFIG_
          configMapRef: { name: random-generator-config }
      env:
        - { name: SPRING_CONFIG_LOCATION, value: /config/app/random-generator.properties }
        - name: PATTERN
          valueFrom:
            configMapKeyRef: { name: random-generator-config, key: PATTERN }
      volumeMounts:
        - { name: config-volume, mountPath: /config }
  volumes:
    - name: config-volume
      configMap:
        name: random-generator-config
        items:
          - { key: application.properties, path: app/random-generator.properties, mode: 0400 }
