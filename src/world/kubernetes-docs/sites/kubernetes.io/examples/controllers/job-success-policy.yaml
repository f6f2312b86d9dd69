apiVersion: batch/v1
kind: Job
metadata:
  name: job-success
spec:
  parallelism: 10
  completions: 10
  completionMode: Indexed
  successPolicy:
    rules:
      - { succeededIndexes: "0,2-3", succeededCount: 1 }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: python
          # Only the one with index 2 does well, and that is enough.
          command:
            - python3
            - -c
            - |
              import os, sys
              if os.environ.get("JOB_COMPLETION_INDEX") == "2":
                sys.exit(0)
              else:
                sys.exit(1)
