apiVersion: v1
kind: Pod
metadata:
  name: random-generator
  labels: { app: random-generator }
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      env:
        - { name: PATTERN, value: Self Awareness }
        - name: POD_IP
          valueFrom:
            fieldRef: { fieldPath: status.podIP }
        - name: NODE_NAME
          valueFrom:
            fieldRef: { fieldPath: spec.nodeName }
      ports:
        - containerPort: 8080
      volumeMounts:
        - { name: pod-info, mountPath: /pod-info }
  volumes:
    - name: pod-info
      downwardAPI:
        items:
          - path: labels
            fieldRef: { fieldPath: metadata.labels }
          - path: annotations
            fieldRef: { fieldPath: metadata.annotations }
