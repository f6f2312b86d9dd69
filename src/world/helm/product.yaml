name: Helm
checkedAgainst: real program
en: "Helm in the terminal knows charts on its disk and small ones in a few known repositories: not all of sprig’s
  functions, pushing only to a local registry, and of others’ plugins only diff. Your own Helm works with this
  cluster, too. Only its templates are compared with the real one."
de: "Helm im Terminal kennt Charts auf seiner Platte und kleine in einigen bekannten Repositories: nicht alle
  Funktionen von sprig, Hochladen nur in eine lokale Registry und von fremden Plugins nur diff. Auch dein eigenes Helm
  arbeitet mit diesem Cluster. Nur die Templates sind mit dem echten verglichen."
