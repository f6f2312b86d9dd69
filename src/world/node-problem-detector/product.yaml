name: Node Problem Detector
checkedAgainst: memory
en: Does not run plugins or expose metrics.
de: Hat weder Plugins noch Metriken.
