apiVersion: v1
entries:
  juice-shop:
    - name: juice-shop
      version: 4.16.0
      appVersion: v13.0.3
      description: The shop of OWASP that has holes, to learn about security.
      values: { image: { repository: bkimminich/juice-shop }, service: { port: 3000 } }
