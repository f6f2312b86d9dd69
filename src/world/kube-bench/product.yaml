name: kube-bench
checkedAgainst: documentation
en: Checks flags and files against the CIS Benchmark 1.12.
de: Prüft Flags und Dateien nach CIS 1.12.
