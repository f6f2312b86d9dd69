apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: servicecidrs.default
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [servicecidrs]
  matchConditions:
    - name: exclude-default-servicecidr
      expression: object.metadata.name != 'kubernetes'
  variables:
    - name: allowed
      expression: "['10.96.0.0/16', '2001:db8::/64']"
  validations:
    - expression: object.spec.cidrs.all(new, variables.allowed.exists(one, cidr(one).containsCIDR(new)))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: servicecidrs-binding
spec:
  policyName: servicecidrs.default
  validationActions: [Deny, Audit]
