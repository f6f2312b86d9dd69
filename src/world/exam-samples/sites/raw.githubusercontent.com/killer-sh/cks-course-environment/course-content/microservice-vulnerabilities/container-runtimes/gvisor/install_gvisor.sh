#!/usr/bin/env bash
# Configures containerd to run pods of a RuntimeClass with the handler runsc, unless it is already.
set -e
config=/etc/containerd/config.toml
if ! grep -q 'runtimes.runsc]' $config; then
  cat >> $config <<END
[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]
  runtime_type = "io.containerd.runsc.v1"
END
fi
systemctl restart containerd
