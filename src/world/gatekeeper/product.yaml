name: Gatekeeper
needs: [open-policy-agent]
checkedAgainst: documentation
en: Enforces constraint templates written in Rego or CEL, and applies Assign, AssignMetadata and ModifySet mutators.
de: Gatekeeper verweigert, was seine Vorlagen (Rego, CEL) verbieten, und befolgt Assign, AssignMetadata und ModifySet.
