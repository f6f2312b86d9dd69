#include raw.githubusercontent.com/argoproj/argocd-example-apps/guestbook/guestbook-ui-deployment.yaml
