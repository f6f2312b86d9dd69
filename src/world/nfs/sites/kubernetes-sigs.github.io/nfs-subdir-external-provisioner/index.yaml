apiVersion: v1
entries:
  nfs-subdir-external-provisioner:
    - name: nfs-subdir-external-provisioner
      version: 4.0.18
      appVersion: 4.0.2
      description: Makes volumes that are folders of one NFS server.
      defaults:
        {
          nfs: { server: null, path: /nfs-storage },
          replicaCount: 1,
          storageClass:
            {
              name: nfs-client,
              defaultClass: false,
              provisionerName: null,
              reclaimPolicy: Delete,
              archiveOnDelete: true,
              pathPattern: null,
            },
        }
---
#include kubernetes-sigs.github.io/nfs-subdir-external-provisioner/chart.tpl
