name: kind
needs: [docker]
checkedAgainst: documentation
en: "Makes no clusters: it works on the one that is there, and deleting takes only its name away. The extraMounts of
  kind are copied once; of its patches for kubeadm, node labels, the kubelets’ flags and the control plane’s extra
  flags and volumes count."
de: "Erzeugt keine Cluster: Es wirkt auf den vorhandenen, und Löschen nimmt ihm nur den Namen. Die extraMounts von
  kind werden einmal kopiert; von seinen Patches für kubeadm zählen Node-Labels, Flags der Kubelets sowie zusätzliche
  Flags und Volumes der Control Plane."
