apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: servicecidrs.deny
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [servicecidrs]
  validations:
    - expression: object.metadata.name == 'kubernetes'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: servicecidrs-deny-binding
spec:
  policyName: servicecidrs.deny
  validationActions: [Deny, Audit]
