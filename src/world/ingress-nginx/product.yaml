name: ingress-nginx
needs: [base]
checkedAgainst: documentation
en: Supports the annotations that tutorials use (rewrites, redirects, canaries, basic authentication, source ranges,
  rate limits, session cookies and CORS). Only header settings are read from its ConfigMap. Snippets and the admission
  webhook are not simulated, nor is leader election before version 1.3.
de: ingress-nginx liest die Annotationen, die Tutorials verwenden (Umschreiben, Weiterleiten, Canaries, Passwörter,
  Adressen, Raten, Cookies, CORS), und von seiner ConfigMap nur die Header. Es hat keine Snippets und keinen
  Admission-Webhook. Vor Version 1.3 wählen seine Pods keinen Leader.
