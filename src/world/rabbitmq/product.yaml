name: RabbitMQ
checkedAgainst: memory
en: Queues, and the amqp-tools.
de: Warteschlangen und die amqp-tools.
