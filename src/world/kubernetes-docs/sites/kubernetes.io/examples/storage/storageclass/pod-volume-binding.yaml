apiVersion: v1
kind: Pod
metadata:
  name: task-pv-pod
spec:
  # By a selector, not by nodeName: a claim that waits for its first pod needs the scheduler.
  nodeSelector: { kubernetes.io/hostname: kube-01 }
  containers:
    - name: task-pv-container
      image: nginx
      ports:
        - { name: http-server, containerPort: 80 }
      volumeMounts:
        - { name: task-pv-storage, mountPath: /usr/share/nginx/html }
  volumes:
    - { name: task-pv-storage, persistentVolumeClaim: { claimName: task-pv-claim } }
