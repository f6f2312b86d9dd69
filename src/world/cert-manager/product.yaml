name: cert-manager
checkedAgainst: documentation
en: Issues certificates from selfSigned and ca Issuers, including for Ingresses. CertificateRequests and the webhook
  are not simulated.
de: cert-manager signiert für Issuer der Arten selfSigned und ca, auch für Ingresses, ohne CertificateRequests und
  Webhook.
