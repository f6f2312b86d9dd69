name: Online Boutique
needs: [redis]
checkedAgainst: memory
en: Online Boutique has three products of our own and a cart, but no checkout.
de: Online Boutique hat drei eigene Produkte und einen Warenkorb, aber keine Kasse.
