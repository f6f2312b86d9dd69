apiVersion: v2
name: helm-guestbook
description: A guestbook, to try Argo CD with charts.
version: 0.1.0
appVersion: "1.0"
