apiVersion: batch/v1
kind: Job
metadata:
  generateName: file-split-
  labels: { app: random-generator }
spec:
  completionMode: Indexed
  completions: 5
  parallelism: 5
  template:
    metadata:
      name: file-split
    spec:
      containers:
        - name: split
          image: alpine
          command:
            - sh
            - -c
            - |
              from=$((JOB_COMPLETION_INDEX * 10000))
              awk "NR>=$from && NR<$from+10000" /tmp/logs/random.log > /tmp/logs/random-$JOB_COMPLETION_INDEX.txt
          volumeMounts:
            - { name: log-volume, mountPath: /tmp/logs }
      restartPolicy: Never
      volumes:
        - name: log-volume
          persistentVolumeClaim: { claimName: random-generator-log }
