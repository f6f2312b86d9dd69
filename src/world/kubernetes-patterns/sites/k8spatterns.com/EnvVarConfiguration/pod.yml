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
        - prefix: RANDOM_
          configMapRef: { name: random-generator-config }
      env:
        - { name: LOG_FILE, value: /tmp/random.log }
        - name: SEED
          valueFrom:
            secretKeyRef: { name: random-generator-secret, key: seed }
        - { name: PORT, value: "8181" }
        - name: IP
          valueFrom:
            fieldRef: { fieldPath: status.podIP }
        - { name: MY_URL, value: "https://$(IP):$(PORT)/$(CONTEXT)" }
        - { name: DESCRIPTION, value: "Welcome to $(RANDOM_PATTERN) !" }
        - { name: CONTEXT, value: login/ }
