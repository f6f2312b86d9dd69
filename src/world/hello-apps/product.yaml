name: hello-app, hello-world, http-echo, kubernetes-bootcamp, whoami
checkedAgainst: memory
en: Small images that greet or echo.
de: Kleine Images, die grüßen oder antworten.
