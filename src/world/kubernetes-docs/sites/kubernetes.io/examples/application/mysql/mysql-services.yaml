# Gives each pod a name.
apiVersion: v1
kind: Service
metadata:
  name: mysql
  labels: { app: mysql, app.kubernetes.io/name: mysql }
spec:
  clusterIP: None
  selector: { app: mysql }
  ports:
    - { name: mysql, port: 3306 }
---
# For reading from any of them. Writes go to mysql-0.mysql.
apiVersion: v1
kind: Service
metadata:
  name: mysql-read
  labels: { app: mysql, app.kubernetes.io/name: mysql, readonly: "true" }
spec:
  selector: { app: mysql }
  ports:
    - { name: mysql, port: 3306 }
