apiVersion: templates.gatekeeper.sh/v1
kind: ConstraintTemplate
metadata:
  name: k8srequiredlabels
spec:
  crd:
    spec:
      names:
        kind: K8sRequiredLabels
      validation:
        openAPIV3Schema:
          type: object
          properties:
            labels:
              type: array
              items:
                type: string
  targets:
    - target: admission.k8s.gatekeeper.sh
      rego: |
        package k8srequiredlabels

        violation[{"msg": msg}] {
          there := {name | input.review.object.metadata.labels[name]}
          missing := {name | name := input.parameters.labels[_]} - there
          count(missing) > 0
          msg := sprintf("you must provide labels: %v", [missing])
        }
