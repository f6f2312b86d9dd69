apiVersion: v1
kind: ConfigMap
metadata:
  name: company-name-20240312
immutable: true
data:
  company_name: Fiktivesunternehmen GmbH
