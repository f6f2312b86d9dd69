name: Helm
checkedAgainst: real program
en: Installs local charts, and simplified charts from a few well-known repositories. Some Sprig functions are missing.
  Charts can be pushed only to a local registry. The only third-party plugin is diff. Only rendering and lint are
  tested against the real Helm. You can also use your own Helm with this cluster.
de: Installiert Charts von der Disk und kleine aus einigen bekannten Repositories. Einige Sprig-Funktionen
  fehlen. Es lädt nur in eine lokale Registry hoch. Das einzige fremde Plugin ist diff. Nur Templates und lint sind mit
  dem echten Helm verglichen. Auch dein eigenes Helm arbeitet mit diesem Cluster.
