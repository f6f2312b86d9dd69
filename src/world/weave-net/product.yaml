name: Weave Net
checkedAgainst: memory
en: Only adds its files and bridge name to the existing network. If its configuration comes first in /etc/cni/net.d,
  new pods require the Weave daemon.
de: Fügt dem vorhandenen Netz nur seine Dateien und den Namen der Bridge hinzu. Ist seine Konfiguration die erste in
  /etc/cni/net.d, brauchen neue Pods seinen Daemon.
