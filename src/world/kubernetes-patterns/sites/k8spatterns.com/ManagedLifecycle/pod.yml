apiVersion: v1
kind: Pod
metadata:
  name: random-generator
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      env:
        - { name: WAIT_FOR_POST_START, value: "true" }
      lifecycle:
        postStart:
          exec:
            command: [sh, -c, sleep 30 && echo 'Wake up!' > /tmp/postStart-done]
        preStop:
          httpGet: { path: shutdown, port: 8080 }
