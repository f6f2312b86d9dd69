name: Krew
checkedAgainst: memory
en: Installs a few plugins, such as ctx, ns and neat.
de: Wenige Plugins, etwa ctx, ns, neat.
