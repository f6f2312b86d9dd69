name: kubernetes.io
needs: [redis]
checkedAgainst: documentation
en: Includes manifests from k8s.io/examples, such as the guestbook.
de: k8s.io/examples, etwa das Guestbook.
