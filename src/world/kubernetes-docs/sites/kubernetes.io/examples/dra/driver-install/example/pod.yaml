# Shows its variables, and waits.
apiVersion: v1
kind: Pod
metadata: { name: pod0, namespace: dra-tutorial, labels: { app: pod } }
spec:
  resourceClaims: [{ name: gpu, resourceClaimName: some-gpu }]
  containers:
    - name: ctr0
      image: ubuntu:22.04
      command: [bash, -c, "export; trap 'exit 0' TERM; sleep 9999 & wait"]
      resources:
        claims: [{ name: gpu }]
