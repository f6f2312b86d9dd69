name: Helm
checkedAgainst: real program
en: Installs charts from the disk, and small ones from a few known repositories. Some Sprig functions are missing.
  It pushes only to a local registry. The only third-party plugin is diff. Only its templates are compared with
  the real Helm. Your own Helm works with this cluster, too.
de: Installiert Charts von der Platte und kleine aus einigen bekannten Repositories. Einige Sprig-Funktionen
  fehlen. Es lädt nur in eine lokale Registry hoch. Das einzige fremde Plugin ist diff. Nur die Templates sind mit
  dem echten Helm verglichen. Auch dein eigenes Helm arbeitet mit diesem Cluster.
