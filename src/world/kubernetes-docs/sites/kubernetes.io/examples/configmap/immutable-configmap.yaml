apiVersion: v1
kind: ConfigMap
metadata:
  name: company-name-20150801
immutable: true
data:
  company_name: ACME, Inc.
