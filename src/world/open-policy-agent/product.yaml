name: Open Policy Agent
checkedAgainst: memory
en: Serves policies and data, which kube-mgmt loads from ConfigMaps and the cluster. Bundles, opa eval and the “with”
  keyword are not supported, and opa test only parses policies. Unsafe variables and unknown functions are detected
  only at query time.
de: Open Policy Agent stellt Richtlinien und Daten bereit, und kube-mgmt füllt ihn aus ConfigMaps und dem Cluster. Er
  kennt keine Bundles, kein eval und kein with, und opa test liest Richtlinien nur ein. Unsichere Variablen und
  unbekannte Funktionen findet er erst, wenn er gefragt wird.
