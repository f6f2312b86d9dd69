name: Argo CD
checkedAgainst: documentation
en: Argo CD syncs manifests, charts and kustomizations that the simulated world has (its own guestbook). Argo CD’s
  page lists and syncs Applications. It knows admin alone, and has no API and no bcrypt; argocd works on the cluster
  without asking the server.
de: Argo CD übernimmt Manifeste, Charts und Kustomizations, die die simulierte Welt hat (sein eigenes Guestbook). Die
  Seite von Argo CD listet und synchronisiert Applications. Sie kennt nur admin und hat weder API noch bcrypt; argocd
  arbeitet am Cluster, ohne den Server zu fragen.
