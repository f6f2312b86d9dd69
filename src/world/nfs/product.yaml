name: NFS, nfs-subdir-external-provisioner
checkedAgainst: documentation
en: Supports only NFS servers that run in the cluster.
de: Nur Server, die im Cluster laufen.
