apiVersion: batch/v1
kind: Job
metadata:
  name: job-wq-1
spec:
  completions: 8
  parallelism: 2
  template:
    metadata:
      name: job-wq-1
    spec:
      restartPolicy: OnFailure
      containers:
        - name: c
          image: gcr.io/<project>/job-wq-1
          env:
            - { name: BROKER_URL, value: "amqp://guest:guest@rabbitmq-service:5672" }
            - { name: QUEUE, value: job1 }
