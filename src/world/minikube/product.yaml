name: minikube
checkedAgainst: documentation
en: "Makes no clusters: it works on the one that is there, and deleting takes only its name away."
de: "Erzeugt keine Cluster: Es wirkt auf den vorhandenen, und Löschen nimmt ihm nur den Namen."
