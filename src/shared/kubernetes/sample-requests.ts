const SERVER = "$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')";

/**
 * Workstation commands that demonstrate which requests the API server accepts, and where it rejects the others.
 * They run before other products have loaded, so they may use only built-in images and programs.
 */
export const SAMPLE_REQUESTS = [
  ["pod", "kubectl run extra --image=kubarium/web:1.0"],
  ["list", "kubectl get pods"],
  ["stranger", `curl -sk -H 'Authorization: Bearer wrong' ${SERVER}/api/v1/namespaces/default/pods`],
  ["guest", "kubectl run extra --image=kubarium/web:1.0 --as=guest"],
  ["invalid", "kubectl run My_Pod --image=kubarium/web:1.0"],
] as const;
