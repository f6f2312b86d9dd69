name: OAuth2 Proxy
checkedAgainst: memory
en: OAuth2 Proxy checks its cookie secret and the name of a private issuer, and asks for no login.
de: OAuth2 Proxy prüft sein Cookie-Secret und den Namen eines privaten Issuers und verlangt keine Anmeldung.
