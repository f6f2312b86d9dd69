name: kube-bench
checkedAgainst: documentation
en: CIS 1.12 checks of flags and files.
de: Prüft Flags und Dateien nach CIS 1.12.
