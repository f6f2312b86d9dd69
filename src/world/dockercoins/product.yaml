name: DockerCoins
needs: [redis]
checkedAgainst: documentation
en: Measures the hash rate every 10 seconds.
de: Misst sein Tempo alle 10 Sekunden.
