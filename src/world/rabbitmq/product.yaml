name: RabbitMQ
checkedAgainst: memory
en: Supports queues and amqp-tools.
de: Warteschlangen und die amqp-tools.
