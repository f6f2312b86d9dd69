name: grpcurl
checkedAgainst: memory
en: gRPC calls are sent as JSON.
de: Aufrufe von gRPC reisen als JSON.
