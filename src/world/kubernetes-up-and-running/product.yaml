name: "Kubernetes: Up and Running"
checkedAgainst: documentation
en: Simulates the book’s kuard image.
de: Ein Modell von kuard aus dem Buch.
