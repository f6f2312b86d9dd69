name: kind
needs: [docker]
checkedAgainst: documentation
en: Uses the existing cluster instead of creating one. Deleting a cluster removes only its name. extraMounts are
  copied once. From kubeadm patches, only node labels, kubelet flags, and extra control plane flags and volumes are
  applied.
de: "Erzeugt keine Cluster: Es wirkt auf den vorhandenen, und Löschen nimmt ihm nur den Namen. Die extraMounts von
  kind werden einmal kopiert; von seinen Patches für kubeadm zählen Node-Labels, Flags der Kubelets sowie zusätzliche
  Flags und Volumes der Control Plane."
