name: Prometheus
checkedAgainst: documentation
en: Scrapes static and discovered targets, and keeps one hour of samples in memory. It supports a common subset of
  PromQL and rejects other queries. It does not draw graphs or send alerts. Alert templates expand only $value and
  $labels. If another program would generate the configuration, a stand-in runs instead. The operator supports
  ServiceMonitors, PodMonitors, ScrapeConfigs and PrometheusRules, but not credentials from Secrets. The
  kube-prometheus-stack chart includes no rules. node-exporter (CPU, memory), kube-state-metrics (pods, Deployments,
  nodes) and kubelets expose a subset of their metrics; stand-ins expose none. The Prometheus adapter scrapes
  annotated pods directly and serves pod and Service metrics to autoscalers. Custom adapter rules are not supported.
de: Prometheus fragt aufgezählte und im Cluster gefundene Ziele ab und behält die Messwerte einer Stunde, im
  Arbeitsspeicher. Es kennt die üblichen Teile von PromQL und lehnt den Rest ab. Es zeichnet keine Graphen und schickt
  Alarme an niemanden. In Alarmen werden nur $value und $labels eingesetzt. Wo ein anderes Programm seine
  Konfiguration schreiben würde, läuft ein Ersatz. Sein Operator befolgt ServiceMonitors, PodMonitors, ScrapeConfigs
  und PrometheusRules, ohne Zugangsdaten aus Secrets; das Chart des Stacks bringt keine Regeln mit. node-exporter
  (CPU, Speicher), kube-state-metrics (Pods, Deployments, Nodes) und Kubelets haben einige ihrer Metriken, ein Ersatz
  keine. Der Prometheus-Adapter fragt markierte Pods selbst und liefert Autoscalern ihre Metriken für Pods und
  Services, ohne eigene Regeln.
