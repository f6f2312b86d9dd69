name: hello-app, hello-world, http-echo, kubernetes-bootcamp, whoami
checkedAgainst: memory
en: These small images return a greeting or echo the request.
de: Kleine Images, die grüßen oder antworten.
