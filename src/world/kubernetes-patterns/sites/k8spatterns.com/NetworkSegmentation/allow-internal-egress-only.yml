apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: egress-allow-internal-only
spec:
  policyTypes: [Egress]
  podSelector: {}
  egress:
    - to:
        - namespaceSelector: {}
