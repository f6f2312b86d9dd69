name: minikube
checkedAgainst: documentation
en: Uses the existing cluster instead of creating one. Deleting a cluster removes only its name.
de: "Erzeugt keine Cluster: Es wirkt auf den vorhandenen, und Löschen nimmt ihm nur den Namen."
