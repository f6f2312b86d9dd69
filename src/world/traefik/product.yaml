name: Traefik
needs: [ingress-nginx]
checkedAgainst: memory
en: Traefik obeys Ingresses, and IngressRoutes without their middlewares.
de: Traefik befolgt Ingresses, und IngressRoutes ohne ihre Middlewares.
