#!/bin/bash
# Takes the shop away, with its routes and policies. NAMESPACE says where it is.
here=$(dirname "$0")
space=${NAMESPACE:-default}
echo "using NAMESPACE=$space"
kinds=destinationrules,virtualservices,gateways.networking.istio.io,authorizationpolicies
if kubectl get crd httproutes.gateway.networking.k8s.io > /dev/null 2>&1; then
  kinds=$kinds,httproutes,gateways.gateway.networking.k8s.io
fi
kubectl delete -n "$space" "$kinds" --all
kubectl delete -n "$space" --ignore-not-found -f "$here/bookinfo-versions.yaml" -f "$here/bookinfo.yaml" &&
  echo "Application cleanup successful"
