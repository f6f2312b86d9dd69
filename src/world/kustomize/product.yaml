name: Kustomize
checkedAgainst: real program
en: Third-party plugins are not supported. Only the build output is tested against the real kubectl kustomize.
de: Kennt keine fremden Plugins. Verglichen ist nur, was es baut, mit dem echten kubectl kustomize.
