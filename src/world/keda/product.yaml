name: KEDA
needs: [rabbitmq, redis]
checkedAgainst: documentation
en: Supports the cpu, memory, cron, redis, rabbitmq and kubernetes-workload triggers. ScaledJobs are not simulated.
de: KEDA misst die Auslöser cpu, memory, cron, redis, rabbitmq und kubernetes-workload und startet keine ScaledJobs.
