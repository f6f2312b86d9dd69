name: Open Policy Agent
checkedAgainst: memory
en: Open Policy Agent serves policies and data, and kube-mgmt fills it from ConfigMaps and the cluster. It has no
  bundles, no eval and no with, and opa test only reads policies. It finds unsafe variables and unknown functions only
  when it is asked.
de: Open Policy Agent stellt Richtlinien und Daten bereit, und kube-mgmt füllt ihn aus ConfigMaps und dem Cluster. Er
  kennt keine Bundles, kein eval und kein with, und opa test liest Richtlinien nur ein. Unsichere Variablen und
  unbekannte Funktionen findet er erst, wenn er gefragt wird.
