name: Kubesec
checkedAgainst: documentation
en: Scores the security of a manifest.
de: Bewertet die Sicherheit eines Manifests.
