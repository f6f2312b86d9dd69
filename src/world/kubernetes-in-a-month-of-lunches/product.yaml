name: Learn Kubernetes in a Month of Lunches
needs: [base, sql-databases]
checkedAgainst: documentation
en: Simulates the book’s kiamol images.
de: Modelle der kiamol-Images des Buchs.
