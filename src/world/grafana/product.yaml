name: Grafana
needs: [prometheus]
checkedAgainst: memory
en: Grafana knows its administrator, data sources and queries to Prometheus. Dashboards come by its API, from files or
  from ConfigMaps, and show what their queries give now, as tables; variables keep their saved values.
  kube-prometheus-stack brings two small ones of our own.
de: Grafana kennt seinen Administrator, Datenquellen und Abfragen an Prometheus. Dashboards kommen über seine API, aus
  Dateien oder aus ConfigMaps und zeigen als Tabellen, was ihre Abfragen jetzt ergeben; Variablen behalten ihre
  gespeicherten Werte. kube-prometheus-stack bringt zwei kleine von uns mit.
