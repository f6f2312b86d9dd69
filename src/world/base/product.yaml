name: nginx, BusyBox, Alpine, Debian, Ubuntu
checkedAgainst: memory
en: The base images also include centos, curl, netshoot, git-sync, stress and kubectl. nginx supports the
  configuration directives that tutorials use.
de: Die Basis-Images; auch centos, curl, netshoot, git-sync, stress und kubectl. nginx liest von seiner Konfiguration,
  was Tutorials schreiben.
