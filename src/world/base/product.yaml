name: nginx, BusyBox, Alpine, Debian, Ubuntu
checkedAgainst: memory
en: The base images; also centos, curl, netshoot, git-sync, stress and kubectl. nginx understands the parts of its
  configuration that tutorials use.
de: Die Basis-Images; auch centos, curl, netshoot, git-sync, stress und kubectl. nginx liest von seiner Konfiguration,
  was Tutorials schreiben.
