/** The German glossary's terms for Services and networking. */
export const networkTerms = {
  clusterIp: {
    name: "ClusterIP",
    as: "ClusterIP|Cluster-IP",
    text: "Der Standardtyp eines Service. Er gibt dem Service eine virtuelle IP-Adresse, seine Cluster-IP.",
  },
  cni: {
    name: "CNI",
    also: "Container Network Interface|network plugin",
    text: "Container Network Interface: der Standard für Plugins, die Pods mit dem Netz des Clusters verbinden.",
  },
  coreDns: {
    name: "CoreDNS",
    as: "CoreDNS|coredns",
    also: "DNS|kube-dns|service discovery",
    text: "Der DNS-Server des Clusters. Durch ihn finden Pods einen Service mit seinem Namen.",
  },
  endpoint: {
    name: "Endpoint",
    as: "Endpoint|EndpointSlice",
    text: "Adresse und Port eines Pods hinter einem Service. Die Listen davon heißen EndpointSlices.",
  },
  gateway: {
    name: "Gateway",
    also: "Gateway API|GatewayClass",
    text:
      "Wo Anfragen von außen hereinkommen. Seine Routen sagen, zu welchen Services sie gehen; ein Controller setzt " +
      "das um.",
  },
  headless: {
    name: "Headless Service",
    as: "Headless Service|headless",
    text: "Ein Service, dessen clusterIP None ist: Er hat keine virtuelle IP-Adresse. StatefulSets verwenden einen.",
  },
  httpRoute: {
    name: "HTTPRoute",
    text: "Regeln, die HTTP-Anfragen von einem Gateway zu Services leiten, nach Hostname, Pfad oder Header.",
  },
  ingress: {
    name: "Ingress",
    text: "Regeln, die HTTP-Anfragen von außen zu Services leiten. Ein Ingress-Controller setzt sie um.",
  },
  ingressController: {
    name: "Ingress-Controller",
    also: "ingress controller|IngressClass",
    text: "Ein Proxy im oder vor dem Cluster, der HTTP-Anfragen so weiterleitet, wie die Ingress-Objekte es vorgeben.",
  },
  iptables: {
    name: "iptables",
    also: "nftables|IPVS",
    text:
      "Paketregeln im Linux-Kernel. Standardmäßig schreibt kube-proxy damit die Regeln für Services. " +
      "Seine anderen Modi unter Linux sind nftables und IPVS.",
  },
  kubeProxy: {
    name: "kube-proxy",
    text: "Hält die Netzwerkregeln eines Nodes aktuell. So erreichen Anfragen an einen Service einen seiner Pods.",
  },
  loadBalancer: {
    name: "Load Balancer",
    text: "Eine Adresse für mehrere Server, etwa die API-Server: Anfragen gehen an die, die antworten.",
  },
  loadBalancerService: {
    name: "LoadBalancer",
    as: "",
    also: "external IP",
    text:
      "Ein Service-Typ, der einen externen Load Balancer anfordert, meist beim Cloud-Anbieter. So ist er " +
      "von außerhalb des Clusters erreichbar.",
  },
  networkPolicy: {
    name: "NetworkPolicy",
    as: "NetworkPolicy|NetworkPolicies",
    also: "netpol|firewall",
    text: "Sagt, welche Verbindungen Pods haben dürfen. Solange keine einen Pod betrifft, kann ihn alles erreichen.",
  },
  nodePort: {
    name: "NodePort",
    as: "NodePort|Node-Port",
    text: "Ein Service-Typ, der auch über einen Port jedes Nodes erreichbar ist, standardmäßig 30000 bis 32767.",
  },
  partition: {
    name: "Netzwerkpartition",
    as: "",
    also: "network partition",
    text: "Ein Ausfall, bei dem Maschinen weiterlaufen, aber manche die anderen nicht erreichen.",
  },
  portForward: {
    name: "port-forward",
    also: "port forwarding",
    text: "Ein kubectl-Befehl, der einen Port deines Rechners mit einem Pod verbindet, solange er läuft.",
  },
  service: {
    name: "Service",
    also: "svc",
    text: "Eine Adresse, die bleibt, für Pods, die kommen und gehen. Eine Anfrage an sie geht an einen bereiten Pod.",
  },
  targetPort: {
    name: "targetPort",
    text: "Der Port eines Pods, an den ein Service weiterleitet: eine Zahl oder der Name eines Container-Ports.",
  },
} as const;
