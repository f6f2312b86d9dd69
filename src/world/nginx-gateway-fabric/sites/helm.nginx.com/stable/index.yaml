# NGINX Ingress Controller is not simulated: this is for who adds the repository before NGINX Gateway Fabric.
apiVersion: v1
entries: {}
