# With `type: LoadBalancer` it is reached from outside, where a cloud gives addresses.
apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels: { app: guestbook, tier: frontend }
spec:
  selector: { app: guestbook, tier: frontend }
  ports:
    - port: 80
