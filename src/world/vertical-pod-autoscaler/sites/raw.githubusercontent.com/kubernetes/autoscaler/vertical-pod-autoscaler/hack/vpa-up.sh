#!/bin/bash
for part in vpa-v1-crd-gen vpa-rbac {updater,recommender,admission-controller}-deployment; do
  kubectl apply -f "$(dirname "$0")/../deploy/$part.yaml"
done
