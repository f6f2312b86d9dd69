/** The German glossary's terms for API access, admission and API clients. */
export const apiTerms = {
  admission: {
    name: "Admission Control",
    as: "Admission Control|Admission",
    also: "admission controller",
    text: "Plugins im API-Server, die ein Objekt nach der Autorisierung und vor dem Speichern ändern oder ablehnen.",
  },
  admissionPolicy: {
    name: "Admission Policy",
    as: "",
    also: "ValidatingAdmissionPolicy|MutatingAdmissionPolicy|CEL",
    text:
      "Eine Regel in der Ausdruckssprache CEL, mit der der API-Server selbst Objekte bei der Admission " +
      "prüft oder ändert.",
  },
  annotation: {
    name: "Annotation",
    as: "Annotation|Annotationen",
    text:
      "Ein Schlüssel mit einem Wert an einem Objekt, als Information für Werkzeuge oder Menschen. Anders " +
      "als mit Labels lassen sich damit keine Objekte auswählen.",
  },
  authentication: {
    name: "Authentifizierung",
    also: "authentication|authn|Unauthorized",
    text: "Der API-Server prüft, von wem eine Anfrage kommt, anhand eines Zertifikats oder Tokens.",
  },
  authorization: {
    name: "Autorisierung",
    also: "authorization|authz|Forbidden",
    text: "Der API-Server prüft, ob der Absender einer Anfrage das darf. Roles legen fest, wer was darf.",
  },
  certificate: {
    name: "Zertifikat",
    as: "",
    also: "certificate|TLS|CA|CSR|CertificateSigningRequest",
    text:
      "Ein signiertes Dokument, das die Identität eines Nutzers oder einer Komponente belegt, bis es " +
      "abläuft. Die Zertifizierungsstelle des Clusters signiert es.",
  },
  clusterRole: {
    name: "ClusterRole",
    text:
      "Eine Liste von Rechten, die zu keinem Namespace gehört. Anders als eine Role kann sie auch " +
      "clusterweite Objekte wie Nodes umfassen.",
  },
  customResource: {
    name: "CustomResourceDefinition",
    also: "CRD|custom resource",
    text: "Erweitert die API um eine neue Art von Objekten. Die Objekte dieser Art heißen Custom Resources.",
  },
  declarative: {
    name: "deklarativ",
    as: "",
    also: "declarative|imperativ",
    text:
      "Du beschreibst das Ergebnis in einem Manifest und wendest es an. Ein imperativer Befehl wie kubectl " +
      "scale nennt dagegen eine Aktion.",
  },
  finalizer: {
    name: "Finalizer",
    text: "Ein Eintrag in den Metadaten eines Objekts. Er nennt, was ein Controller beim Löschen aufräumen muss.",
  },
  garbageCollection: {
    name: "Garbage Collection",
    as: "",
    also: "garbage collector|cascading deletion",
    text:
      "Das automatische Entfernen von allem, was nicht mehr gebraucht wird, etwa Objekte, deren Besitzer " +
      "fehlt, oder ungenutzte Images.",
  },
  informer: {
    name: "Informer",
    text: "Der Teil eines Controllers, der eine Art von Objekten verfolgt, im Speicher hält und Änderungen meldet.",
  },
  limitRange: {
    name: "LimitRange",
    text: "Legt Standardwerte und Grenzen für die Ressourcen jedes Containers, Pods oder Claims im Namespace fest.",
  },
  object: {
    name: "Objekt",
    as: "",
    also: "object|spec|API resource",
    text:
      "Ein Eintrag in der Kubernetes-API, etwa ein Pod oder ein Service. Bei den meisten steht in spec der " +
      "gewünschte Zustand und in status der beobachtete.",
  },
  operator: {
    name: "Operator",
    as: "",
    text:
      "Ein Controller, der eine bestimmte Anwendung verwaltet, etwa eine Datenbank, und über Custom " +
      "Resources konfiguriert wird.",
  },
  owner: {
    name: "Besitzer",
    also: "owner|ownerReference|owner reference",
    text: "Das Objekt, zu dem ein anderes gehört (Owner). Ein Deployment besitzt ReplicaSets, und diese ihre Pods.",
  },
  rbac: {
    name: "RBAC",
    also: "role-based access control",
    text:
      "Rollenbasierte Zugriffskontrolle: Roles listen Rechte auf, und Bindings geben sie Nutzern, Gruppen " +
      "oder ServiceAccounts.",
  },
  reconcile: {
    name: "Reconcile",
    as: "",
    also: "Abgleich|Reconciliation|Reconcile-Schleife",
    text:
      "Ein Durchlauf eines Controllers: Er liest ein Objekt, vergleicht den gewünschten mit dem " +
      "beobachteten Zustand und gleicht den Unterschied aus.",
  },
  resourceQuota: {
    name: "ResourceQuota",
    as: "ResourceQuota|Quota",
    text: "Begrenzt, was alle Objekte eines Namespace zusammen benutzen: etwa Pods, CPU oder Speicher.",
  },
  resourceVersion: {
    name: "resourceVersion",
    also: "Konflikt|conflict|optimistic concurrency",
    text:
      "Ein Feld, das sich bei jeder Änderung eines Objekts ändert. Der API-Server erkennt damit " +
      "gleichzeitige Änderungen und setzt Watches fort.",
  },
  role: {
    name: "Role",
    text: "Eine Liste, was mit welchen Objekten eines Namespace getan werden darf. Ein RoleBinding gibt sie jemandem.",
  },
  roleBinding: {
    name: "RoleBinding",
    as: "RoleBinding|ClusterRoleBinding",
    text:
      "Vergibt die Rechte einer Role oder ClusterRole in einem Namespace. Ein ClusterRoleBinding vergibt " +
      "die einer ClusterRole im ganzen Cluster.",
  },
  serviceAccount: {
    name: "ServiceAccount",
    also: "sa",
    text: "Wer ein Programm in einem Pod ist, wenn es den API-Server um etwas bittet.",
  },
  watch: {
    name: "Watch",
    text: "Eine Anfrage, die offen bleibt: Der API-Server meldet jede Änderung sofort, und niemand muss nachfragen.",
  },
  webhook: {
    name: "Admission-Webhook",
    as: "Admission-Webhook|Webhook",
    also: "admission webhook|mutating webhook|validating webhook",
    text: "Ein HTTP-Dienst, den der API-Server bei der Admission aufruft, um ein Objekt zu ändern oder zu prüfen.",
  },
  workQueue: {
    name: "Work Queue",
    text: "Enthält die Namen der Objekte, die ein Controller noch abgleichen muss.",
  },
} as const;
