apiVersion: batch/v1
kind: CronJob
metadata:
  name: random-generator
spec:
  schedule: "*/3 * * * *"
  jobTemplate:
    spec:
      template:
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
