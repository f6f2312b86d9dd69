name: MetalLB
checkedAgainst: memory
en: Announces pool addresses from one node. BGP is not supported.
de: MetalLB antwortet auf einem Node für seine Adressen und spricht kein BGP.
