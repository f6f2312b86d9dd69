name: CloudNativePG, Strimzi, Keycloak, …
needs: [rabbitmq]
checkedAgainst: memory
en: Operators for databases, queues and similar services (CloudNativePG, Zalando, Percona, MySQL, MongoDB,
  CockroachDB, Strimzi, RabbitMQ, Elastic, Keycloak, Prometheus, Grafana) create pods, Services and
  PersistentVolumeClaims, and maintain the replica count. Backups and failover are not simulated.
de: Operatoren von Datenbanken, Warteschlangen und Ähnlichem (CloudNativePG, Zalando, Percona, MySQL, MongoDB,
  CockroachDB, Strimzi, RabbitMQ, Elastic, Keycloak, Prometheus, Grafana) machen die Pods, Services und Claims ihrer
  Cluster und erhalten deren Zahl. Sie sichern nichts und wechseln keine Primärinstanz.
