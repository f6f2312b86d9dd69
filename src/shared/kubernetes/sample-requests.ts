const SERVER = "$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')";

/** Workstation commands that demonstrate which requests the API server accepts, and where it rejects the others. */
export const SAMPLE_REQUESTS = [
  ["pod", "kubectl run extra --image=nginx"],
  ["list", "kubectl get pods"],
  ["stranger", `curl -sk -H 'Authorization: Bearer wrong' ${SERVER}/api/v1/namespaces/default/pods`],
  ["guest", "kubectl run extra --image=nginx --as=guest"],
  ["invalid", "kubectl run My_Pod --image=nginx"],
] as const;
