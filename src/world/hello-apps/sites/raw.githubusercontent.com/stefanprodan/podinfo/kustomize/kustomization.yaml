resources: [deployment.yaml, hpa.yaml, service.yaml]
