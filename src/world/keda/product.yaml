name: KEDA
needs: [rabbitmq, redis]
checkedAgainst: documentation
en: KEDA measures the triggers cpu, memory, cron, redis, rabbitmq and kubernetes-workload, and runs no ScaledJobs.
de: KEDA misst die Auslöser cpu, memory, cron, redis, rabbitmq und kubernetes-workload und startet keine ScaledJobs.
