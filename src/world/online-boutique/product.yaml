name: Online Boutique
needs: [redis]
checkedAgainst: memory
en: Has three sample products and a cart. Checkout is not simulated.
de: Online Boutique hat drei eigene Produkte und einen Warenkorb, aber keine Kasse.
