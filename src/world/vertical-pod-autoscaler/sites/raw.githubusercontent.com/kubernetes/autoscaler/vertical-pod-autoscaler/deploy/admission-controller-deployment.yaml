apiVersion: apps/v1
kind: Deployment
metadata: { name: vpa-admission-controller, namespace: kube-system }
spec:
  selector:
    matchLabels: { app: vpa-admission-controller }
  template:
    metadata:
      labels: { app: vpa-admission-controller }
    spec:
      serviceAccountName: vpa-admission-controller
      containers:
        - name: admission-controller
          image: registry.k8s.io/autoscaling/vpa-admission-controller:1.5.1
          ports: [{ containerPort: 8000 }]
---
apiVersion: v1
kind: Service
metadata: { name: vpa-webhook, namespace: kube-system }
spec:
  selector: { app: vpa-admission-controller }
  ports: [{ port: 443, targetPort: 8000 }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: vpa-webhook-config }
webhooks:
  - name: vpa.k8s.io
    failurePolicy: Ignore
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig:
      service: { name: vpa-webhook, namespace: kube-system }
    rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
