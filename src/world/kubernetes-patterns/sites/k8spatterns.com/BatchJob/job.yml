apiVersion: batch/v1
kind: Job
metadata:
  generateName: random-generator-
  labels: { app: random-generator }
spec:
  completions: 5
  parallelism: 3
  ttlSecondsAfterFinished: 300
  template:
    metadata:
      name: random-generator
    spec:
      containers:
        - name: random-generator
          image: k8spatterns/random-generator:1.0
          command: [java, RandomRunner, /tmp/logs/random.log, "10000"]
          volumeMounts:
            - { name: log-volume, mountPath: /tmp/logs }
      restartPolicy: OnFailure
      volumes:
        - name: log-volume
          persistentVolumeClaim: { claimName: random-generator-log }
