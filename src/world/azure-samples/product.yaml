name: Azure Samples
needs: [rabbitmq, redis]
checkedAgainst: documentation
en: azure-vote-front and the AKS store.
de: azure-vote-front und der AKS-Shop.
