name: MetalLB
checkedAgainst: memory
en: MetalLB answers for its pools on one node, and speaks no BGP.
de: MetalLB antwortet auf einem Node für seine Adressen und spricht kein BGP.
