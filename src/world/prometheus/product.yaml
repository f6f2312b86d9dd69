name: Prometheus
checkedAgainst: documentation
en: Prometheus scrapes listed targets and those that it finds in the cluster, and keeps an hour of samples, in memory.
  It knows the common parts of PromQL and refuses the rest. It draws no graphs and sends alerts to nobody. In alerts
  only $value and $labels are filled in. Where another program would write its configuration, a stand-in runs. Its
  operator obeys ServiceMonitors, PodMonitors, ScrapeConfigs and PrometheusRules, without logins from Secrets; the
  stack’s chart brings no rules. node-exporter (CPU, memory), kube-state-metrics (pods, Deployments, nodes) and
  kubelets have a few of their metrics; stand-ins have none. Prometheus’ adapter asks marked pods itself, and serves
  their metrics to autoscalers for pods and Services, by no rules of one’s own.
de: Prometheus fragt aufgezählte und im Cluster gefundene Ziele ab und behält die Messwerte einer Stunde, im
  Arbeitsspeicher. Es kennt die üblichen Teile von PromQL und lehnt den Rest ab. Es zeichnet keine Graphen und schickt
  Alarme an niemanden. In Alarmen werden nur $value und $labels eingesetzt. Wo ein anderes Programm seine
  Konfiguration schreiben würde, läuft ein Ersatz. Sein Operator befolgt ServiceMonitors, PodMonitors, ScrapeConfigs
  und PrometheusRules, ohne Zugangsdaten aus Secrets; das Chart des Stacks bringt keine Regeln mit. node-exporter
  (CPU, Speicher), kube-state-metrics (Pods, Deployments, Nodes) und Kubelets haben einige ihrer Metriken, ein Ersatz
  keine. Der Prometheus-Adapter fragt markierte Pods selbst und liefert Autoscalern ihre Metriken für Pods und
  Services, ohne eigene Regeln.
