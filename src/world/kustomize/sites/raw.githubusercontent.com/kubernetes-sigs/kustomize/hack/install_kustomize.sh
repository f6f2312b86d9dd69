#!/usr/bin/env bash
# Puts kustomize into the folder that is named last, or into this one.
where=$PWD
for word in "$@"; do
  if [ -d "$word" ]; then where=$word; fi
done
curl -sL https://github.com/kubernetes-sigs/kustomize/releases/latest/download/kustomize_v5.8.1_linux_amd64.tar.gz |
  tar xz -C "$where"
"$where/kustomize" version
echo "kustomize installed to $where/kustomize"
