/** English recaps of the courses, loaded with the lesson player. */
export const recap = {
  title: "What you have learned",
  progress: (done: number, all: number) => `You have finished ${done} of ${all} lessons.`,
  next: (course: string) => `Next course: ${course}`,
  /** By the course's name in the lesson files. */
  points: {
    "The parts of a cluster": [
      "Masters decide. Workers run your pods.",
      "The API server checks each change. etcd saves it on a majority.",
      "Controllers close the gap to the desired state.",
      "The scheduler picks a node. Its kubelet has the runtime start the containers.",
      "kube-proxy writes the rules that lead to pods.",
      "The cloud controller orders load balancers.",
    ],
    "Build a cluster": [
      "etcd and the API server only save objects.",
      "Controllers make pods. The scheduler gives them a node.",
      "A kubelet registers its node, and needs a runtime.",
      "In a cloud, a new node waits for the cloud controller.",
      "Users get in once kube-proxy has written its rules.",
      "etcd needs a majority. A scheduler needs the lease.",
    ],
    "45 minutes": [
      "A deleted pod is replaced. A crashed container restarts in the same pod.",
      "The parts work together through the API server.",
      "A rolling update waits for new pods to be ready.",
      "The pods of a dead worker are replaced after almost six minutes.",
      "Without a majority of etcd, pods run on, but you can change nothing.",
    ],
    "a day": [
      "You say what you want. Controllers work towards it.",
      "Requests and taints decide where a pod fits.",
      "Accepted is not running, and running is not ready.",
      "A Service finds its pods by their labels.",
      "Data outlives a pod only on a persistent volume.",
      "Replicas, probes and budgets each help against different failures.",
    ],
    Networking: [
      "Clients call a Service's port. Pods listen on its targetPort.",
      "NodePort builds on ClusterIP, and LoadBalancer on NodePort.",
      "A headless Service resolves to pod IPs.",
      "An Ingress routes by host and path.",
      "port-forward bypasses the Service's rules.",
      "Follow a failed request to its last hop.",
    ],
    "Extend Kubernetes": [
      "A CustomResourceDefinition adds a kind.",
      "The API server only checks and saves its objects.",
      "Nothing happens until a controller reads them.",
    ],
    "distributed systems": [
      "A silent machine may be dead, or only cut off.",
      "etcd needs a majority. Four members survive no more failures than three.",
      "A leader that is cut off can commit nothing.",
      "A write based on an old version is refused.",
      "A backup of etcd holds objects, not the data of your apps.",
    ],
    "towards the CKA": [
      "Events and conditions say why a pod or node is stuck.",
      "401 asks who you are. 403 says that you may not.",
      "A drain respects budgets. etcd needs a majority and a backup.",
      "Services need matching labels. Ingresses and Gateways need a controller.",
      "Requests, taints and volumes decide where a pod can run.",
    ],
    Incidents: [
      "Begin with what users notice, and follow it part by part.",
      "Read events, conditions and logs before you change anything.",
      "If kubectl shows no cause, look at the machine with ssh.",
      "Remove the cause, or the symptom comes back.",
      "It is over only when the repair holds.",
    ],
  },
};
