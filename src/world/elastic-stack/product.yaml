name: Elastic Stack, Fluentd
checkedAgainst: memory
en: Elasticsearch runs without TLS, stores the latest 500 documents of each index on its first node, and supports word
  search. Filebeat ships log files, and the Fluentd DaemonSet ships container logs. Other configurations run a
  stand-in. Kibana is a single page that lists the documents.
de: Elasticsearch ohne TLS behält die neuesten 500 Dokumente jedes Index, auf seinem ersten Knoten, und findet sie
  nach Wörtern. Filebeat schickt Zeilen aus Dateien, Fluentds DaemonSet die der Container; mit anderen Einstellungen
  läuft ein Ersatz. Kibana ist eine Seite, die sie auflistet.
