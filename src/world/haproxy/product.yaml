name: HAProxy
checkedAgainst: memory
en: Passes requests to servers in turn.
de: Gibt Anfragen reihum an Server weiter.
