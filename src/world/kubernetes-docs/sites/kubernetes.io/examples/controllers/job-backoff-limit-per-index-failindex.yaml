apiVersion: batch/v1
kind: Job
metadata:
  name: job-backoff-limit-per-index-failindex
spec:
  completions: 4
  parallelism: 2
  completionMode: Indexed
  backoffLimitPerIndex: 1
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: { containerName: main, operator: In, values: [42] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: python
          # 0 fails and is tried again, 1 fails for good, the others do well.
          command:
            - python3
            - -c
            - |
              import os, sys
              index = int(os.environ.get("JOB_COMPLETION_INDEX"))
              if index == 0:
                sys.exit(1)
              elif index == 1:
                sys.exit(42)
              else:
                sys.exit(0)
