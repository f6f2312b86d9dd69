name: Traefik
needs: [ingress-nginx]
checkedAgainst: memory
en: Supports Ingresses and IngressRoutes, but not middlewares.
de: Traefik befolgt Ingresses, und IngressRoutes ohne ihre Middlewares.
