name: Grafana
needs: [prometheus]
checkedAgainst: memory
en: Supports the admin user, data sources and Prometheus queries. Dashboards are loaded through the API, from files or
  from ConfigMaps, and show current query results as tables. Variables keep their saved values. kube-prometheus-stack
  includes two small dashboards written for Kubarium.
de: Grafana kennt seinen Administrator, Datenquellen und Abfragen an Prometheus. Dashboards kommen über seine API, aus
  Dateien oder aus ConfigMaps und zeigen als Tabellen, was ihre Abfragen jetzt ergeben; Variablen behalten ihre
  gespeicherten Werte. kube-prometheus-stack bringt zwei kleine von uns mit.
