name: ingress-nginx
needs: [base]
checkedAgainst: documentation
en: ingress-nginx reads the annotations that tutorials use (rewriting, redirects, canaries, passwords, addresses,
  rates, cookies, CORS) and of its ConfigMap only the headers. It has no snippets and no admission webhook. Before
  version 1.3 its pods choose no leader.
de: ingress-nginx liest die Annotationen, die Tutorials verwenden (Umschreiben, Weiterleiten, Canaries, Passwörter,
  Adressen, Raten, Cookies, CORS), und von seiner ConfigMap nur die Header. Es hat keine Snippets und keinen
  Admission-Webhook. Vor Version 1.3 wählen seine Pods keinen Leader.
