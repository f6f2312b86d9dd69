name: Krew
checkedAgainst: memory
en: A few plugins, such as ctx, ns, neat.
de: Wenige Plugins, etwa ctx, ns, neat.
