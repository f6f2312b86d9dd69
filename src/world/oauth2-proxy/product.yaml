name: OAuth2 Proxy
checkedAgainst: memory
en: Validates the cookie secret and the hostname of a private issuer. It does not require users to log in.
de: OAuth2 Proxy prüft sein Cookie-Secret und den Namen eines privaten Issuers und verlangt keine Anmeldung.
