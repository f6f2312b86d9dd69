name: Elastic Stack, Fluentd
checkedAgainst: memory
en: Elasticsearch without TLS keeps the newest 500 documents of each index, on its first node, and finds them by
  words. Filebeat sends lines of files, Fluentd’s DaemonSet those of containers; with other settings a stand-in runs.
  Kibana is one page that lists them.
de: Elasticsearch ohne TLS behält die neuesten 500 Dokumente jedes Index, auf seinem ersten Knoten, und findet sie
  nach Wörtern. Filebeat schickt Zeilen aus Dateien, Fluentds DaemonSet die der Container; mit anderen Einstellungen
  läuft ein Ersatz. Kibana ist eine Seite, die sie auflistet.
