/** The English glossary's terms for Services and networking. */
export const networkTerms = {
  clusterIp: {
    name: "ClusterIP",
    as: "ClusterIP|cluster IP",
    text: "The default type of a Service. It gives the Service a virtual IP address, its cluster IP.",
  },
  cni: {
    name: "CNI",
    also: "Container Network Interface|network plugin",
    text: "Container Network Interface: the standard for the plugins that connect pods to the cluster's network.",
  },
  coreDns: {
    name: "CoreDNS",
    as: "CoreDNS|coredns",
    also: "DNS|kube-dns|service discovery",
    text: "The cluster's DNS server. Pods use it to find Services by name.",
  },
  endpoint: {
    name: "endpoint",
    as: "endpoint|EndpointSlice",
    text: "The address and port of a pod behind a Service. Endpoints are listed in EndpointSlices.",
  },
  gateway: {
    name: "Gateway",
    also: "Gateway API|GatewayClass",
    text: "An entry point for external traffic, implemented by a controller. Its routes send requests to Services.",
  },
  headless: {
    name: "headless Service",
    as: "headless Service|headless",
    text: "A Service whose clusterIP is None, so it has no virtual IP address. StatefulSets use one.",
  },
  httpRoute: {
    name: "HTTPRoute",
    text: "Rules that send the HTTP requests arriving at a Gateway to Services, by host name, path or header.",
  },
  ingress: {
    name: "Ingress",
    text: "Rules that route external HTTP requests to Services. An ingress controller implements them.",
  },
  ingressController: {
    name: "ingress controller",
    also: "IngressClass",
    text: "A proxy that runs in or in front of the cluster, and routes HTTP requests as the Ingress objects specify.",
  },
  iptables: {
    name: "iptables",
    also: "nftables|IPVS",
    text:
      "Packet rules in the Linux kernel. By default, kube-proxy writes those that route Service traffic to " +
      "pods. Its other Linux modes are nftables and IPVS.",
  },
  kubeProxy: {
    name: "kube-proxy",
    text: "Keeps the network rules of a node up to date, so that requests to a Service reach one of its pods.",
  },
  loadBalancer: {
    name: "load balancer",
    text:
      "Provides one address for several servers, such as the API servers, and forwards requests to healthy " +
      "ones.",
  },
  loadBalancerService: {
    name: "LoadBalancer",
    as: "",
    also: "external IP",
    text:
      "A type of Service that requests an external load balancer, usually from the cloud provider, so that " +
      "clients outside the cluster can reach it.",
  },
  networkPolicy: {
    name: "NetworkPolicy",
    as: "NetworkPolicy|NetworkPolicies",
    also: "netpol|firewall",
    text:
      "Specifies which connections are allowed to and from pods. A pod that no policy selects accepts all " +
      "traffic.",
  },
  nodePort: {
    name: "NodePort",
    as: "NodePort|node port",
    text: "A type of Service that is also reachable at a port of every node, by default between 30000 and 32767.",
  },
  partition: {
    name: "network partition",
    as: "",
    text: "A failure in which machines keep running, but some of them cannot reach the others.",
  },
  portForward: {
    name: "port-forward",
    also: "port forwarding",
    text: "A kubectl command that connects a port on your computer to a pod, for as long as the command runs.",
  },
  service: {
    name: "Service",
    also: "svc",
    text: "A stable address for a changing set of pods. Each request to it is routed to a ready pod.",
  },
  targetPort: {
    name: "targetPort",
    text: "The port of a pod to which a Service forwards traffic: a number, or the name of a container port.",
  },
} as const;
