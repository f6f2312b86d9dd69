name: Gatekeeper
needs: [open-policy-agent]
checkedAgainst: documentation
en: Gatekeeper refuses what its templates (Rego, CEL) forbid, and obeys Assign, AssignMetadata and ModifySet.
de: Gatekeeper verweigert, was seine Vorlagen (Rego, CEL) verbieten, und befolgt Assign, AssignMetadata und ModifySet.
