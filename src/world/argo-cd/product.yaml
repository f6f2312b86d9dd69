name: Argo CD
checkedAgainst: documentation
en: Syncs manifests, charts and kustomizations from simulated repositories, such as its guestbook example. The web UI
  lists and syncs Applications. The only user is admin. The Argo CD API and bcrypt are not simulated, so the argocd
  CLI accesses the cluster directly.
de: Argo CD übernimmt Manifeste, Charts und Kustomizations, die die simulierte Welt hat (sein eigenes Guestbook). Die
  Seite von Argo CD listet und synchronisiert Applications. Sie kennt nur admin und hat weder API noch bcrypt; argocd
  arbeitet am Cluster, ohne den Server zu fragen.
