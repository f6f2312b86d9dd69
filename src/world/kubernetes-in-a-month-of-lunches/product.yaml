name: Learn Kubernetes in a Month of Lunches
needs: [base, sql-databases]
checkedAgainst: documentation
en: Models of the book’s kiamol images.
de: Modelle der kiamol-Images des Buchs.
