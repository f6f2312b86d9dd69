apiVersion: batch/v1
kind: Job
metadata:
  name: indexed-job
spec:
  completions: 5
  parallelism: 3
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      # Each pod takes the word at its own index, and the worker turns it round.
      initContainers:
        - name: input
          image: docker.io/library/bash
          command:
            - bash
            - -c
            - |
              items=(foo bar baz qux xyz)
              echo ${items[$JOB_COMPLETION_INDEX]} > /input/data.txt
          volumeMounts:
            - { name: input, mountPath: /input }
      containers:
        - name: worker
          image: docker.io/library/busybox
          command: [rev, /input/data.txt]
          volumeMounts:
            - { name: input, mountPath: /input }
      volumes:
        - name: input
          emptyDir: {}
