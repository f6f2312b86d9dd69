name: CloudNativePG, Strimzi, Keycloak, …
needs: [rabbitmq]
checkedAgainst: memory
en: Operators of databases, queues and the like (CloudNativePG, Zalando, Percona, MySQL, MongoDB, CockroachDB,
  Strimzi, RabbitMQ, Elastic, Keycloak, Prometheus, Grafana) make the pods, Services and claims of their clusters and
  keep their number. They make no backups, and move no primary.
de: Operatoren von Datenbanken, Warteschlangen und Ähnlichem (CloudNativePG, Zalando, Percona, MySQL, MongoDB,
  CockroachDB, Strimzi, RabbitMQ, Elastic, Keycloak, Prometheus, Grafana) machen die Pods, Services und Claims ihrer
  Cluster und erhalten deren Zahl. Sie sichern nichts und wechseln keine Primärinstanz.
