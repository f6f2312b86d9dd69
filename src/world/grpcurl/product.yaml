name: grpcurl
checkedAgainst: memory
en: Calls of gRPC travel as JSON.
de: Aufrufe von gRPC reisen als JSON.
