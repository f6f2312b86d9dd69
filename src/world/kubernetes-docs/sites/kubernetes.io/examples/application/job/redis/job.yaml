apiVersion: batch/v1
kind: Job
metadata:
  name: job-wq-2
spec:
  parallelism: 2
  template:
    metadata:
      name: job-wq-2
    spec:
      restartPolicy: OnFailure
      containers:
        - name: c
          image: gcr.io/myproject/job-wq-2
