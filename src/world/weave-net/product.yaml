name: Weave Net
checkedAgainst: memory
en: Adds only its files and the bridge’s name to the network that is there. If its configuration is the first in
  /etc/cni/net.d, new pods need its daemon.
de: Fügt dem vorhandenen Netz nur seine Dateien und den Namen der Bridge hinzu. Ist seine Konfiguration die erste in
  /etc/cni/net.d, brauchen neue Pods seinen Daemon.
