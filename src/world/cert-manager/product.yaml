name: cert-manager
checkedAgainst: documentation
en: cert-manager signs for Issuers of the types selfSigned and ca, also for Ingresses, without CertificateRequests or
  webhook.
de: cert-manager signiert für Issuer der Arten selfSigned und ca, auch für Ingresses, ohne CertificateRequests und
  Webhook.
