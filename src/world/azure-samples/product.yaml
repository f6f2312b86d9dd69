name: Azure Samples
needs: [rabbitmq, redis]
checkedAgainst: documentation
en: Includes azure-vote-front and the AKS store demo.
de: azure-vote-front und der AKS-Shop.
