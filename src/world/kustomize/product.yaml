name: Kustomize
checkedAgainst: real program
en: Knows no plugins of others. Only what it builds is compared, with the real kubectl kustomize.
de: Kennt keine fremden Plugins. Verglichen ist nur, was es baut, mit dem echten kubectl kustomize.
