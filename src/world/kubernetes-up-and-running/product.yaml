name: "Kubernetes: Up and Running"
checkedAgainst: documentation
en: A model of the book’s kuard.
de: Ein Modell von kuard aus dem Buch.
