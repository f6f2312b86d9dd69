name: Node Problem Detector
checkedAgainst: memory
en: Runs no plugins and has no metrics.
de: Hat weder Plugins noch Metriken.
