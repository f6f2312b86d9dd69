name: HAProxy
checkedAgainst: memory
en: Balances requests across servers in round-robin order.
de: Gibt Anfragen reihum an Server weiter.
