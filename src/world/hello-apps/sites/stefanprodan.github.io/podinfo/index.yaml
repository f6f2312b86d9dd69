apiVersion: v1
entries:
  podinfo:
    - name: podinfo
      version: 6.14.1
      appVersion: 6.14.1
      description: A small web application that tells about its pod.
      values: { image: { repository: ghcr.io/stefanprodan/podinfo }, service: { port: 9898 } }
