/** The `helm create` scaffold: an nginx chart with the standard names and values. */
import type { ChartFile } from "./chart";

const CHART = `apiVersion: v2
name: CHART
description: A Helm chart for Kubernetes
type: application

# Of the chart: raise it with every change.
version: 0.1.0

# Of what runs in it: the tag of the image, if values name none.
appVersion: "1.16.0"
`;

const VALUES = `# What the templates of CHART are filled with. Others can be given with --set and -f.

replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # Without one, the chart's appVersion.
  tag: ""

imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  automount: true
  annotations: {}
  # Without one, the full name of the release.
  name: ""

podAnnotations: {}
podLabels: {}
podSecurityContext: {}
securityContext: {}

service:
  type: ClusterIP
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []

# For example: {requests: {cpu: 100m, memory: 128Mi}}
resources: {}

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

volumes: []
volumeMounts: []
nodeSelector: {}
tolerations: []
affinity: {}
`;

const HELPERS = `{{/* Names that other templates use. Names of objects end at 63 characters. */}}
{{- define "CHART.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "CHART.fullname" -}}
{{- $name := default .Chart.Name .Values.nameOverride }}
{{- $both := printf "%s-%s" .Release.Name $name }}
{{- $full := ternary .Release.Name $both (contains $name .Release.Name) }}
{{- default $full .Values.fullnameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "CHART.serviceAccountName" -}}
{{- $name := ternary (include "CHART.fullname" .) "default" .Values.serviceAccount.create }}
{{- default $name .Values.serviceAccount.name }}
{{- end }}

{{- define "CHART.labels" -}}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{ include "CHART.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "CHART.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHART.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}
`;

const head = (api: string, kind: string): string => `apiVersion: ${api}
kind: ${kind}
metadata:
  name: {{ include "CHART.fullname" . }}
  labels:
    {{- include "CHART.labels" . | nindent 4 }}
`;

/** A template snippet that emits a field only if its value is non-empty. */
const ifAny = (field: string, indent: number, value = field): string => {
  const space = " ".repeat(indent);
  return `${space}{{- with .Values.${value} }}
${space}${field}:
${space}  {{- toYaml . | nindent ${indent + 2} }}
${space}{{- end }}
`;
};

const IMAGE = "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}";

const DEPLOYMENT = `${head("apps/v1", "Deployment")}spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "CHART.selectorLabels" . | nindent 6 }}
  template:
    metadata:
${ifAny("annotations", 6, "podAnnotations")}      labels:
        {{- include "CHART.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
${ifAny("imagePullSecrets", 6)}      serviceAccountName: {{ include "CHART.serviceAccountName" . }}
${ifAny("securityContext", 6, "podSecurityContext")}      containers:
        - name: {{ .Chart.Name }}
${ifAny("securityContext", 10)}          image: "${IMAGE}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${["livenessProbe", "readinessProbe", "resources", "volumeMounts"].map((field) => ifAny(field, 10)).join("")}${[
  "volumes",
  "nodeSelector",
  "affinity",
  "tolerations",
]
  .map((field) => ifAny(field, 6))
  .join("")}`;

const SERVICE = `${head("v1", "Service")}spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      name: http
  selector:
    {{- include "CHART.selectorLabels" . | nindent 4 }}
`;

const SERVICE_ACCOUNT = `{{- if .Values.serviceAccount.create -}}
${head("v1", "ServiceAccount").replace("CHART.fullname", "CHART.serviceAccountName")}${ifAny(
  "annotations",
  2,
  "serviceAccount.annotations",
)}automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`;

const INGRESS = `{{- if .Values.ingress.enabled -}}
${head("networking.k8s.io/v1", "Ingress")}${ifAny("annotations", 2, "ingress.annotations")}spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
${ifAny("tls", 2, "ingress.tls")}  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range .paths }}
          - path: {{ .path }}
            pathType: {{ .pathType }}
            backend:
              service:
                name: {{ include "CHART.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`;

const AUTOSCALER = `{{- if .Values.autoscaling.enabled -}}
${head("autoscaling/v2", "HorizontalPodAutoscaler")}spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "CHART.fullname" . }}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}
{{- end }}
`;

const TEST = `apiVersion: v1
kind: Pod
metadata:
  name: "{{ include "CHART.fullname" . }}-test-connection"
  labels:
    {{- include "CHART.labels" . | nindent 4 }}
  annotations:
    "helm.sh/hook": test
spec:
  containers:
    - name: wget
      image: busybox
      command: ['wget']
      args: ['{{ include "CHART.fullname" . }}:{{ .Values.service.port }}']
  restartPolicy: Never
`;

const NOTES = `{{- $name := include "CHART.fullname" . -}}
{{- $in := printf "--namespace %s" .Release.Namespace -}}
1. Get the application URL by running these commands:
{{- if .Values.ingress.enabled }}
{{- range $host := .Values.ingress.hosts }}
  {{- range .paths }}
  http{{ if $.Values.ingress.tls }}s{{ end }}://{{ $host.host }}{{ .path }}
  {{- end }}
{{- end }}
{{- else if eq .Values.service.type "NodePort" }}
  NODE_PORT=$(kubectl get {{ $in }} service {{ $name }} -o jsonpath="{.spec.ports[0].nodePort}")
  NODE_IP=$(kubectl get nodes -o jsonpath="{.items[0].status.addresses[0].address}")
  curl http://$NODE_IP:$NODE_PORT
{{- else if eq .Values.service.type "LoadBalancer" }}
  kubectl get {{ $in }} service {{ $name }} --watch   # until it has an EXTERNAL-IP
  ADDRESS=$(kubectl get {{ $in }} service {{ $name }} -o jsonpath="{.status.loadBalancer.ingress[0].ip}")
  curl http://$ADDRESS:{{ .Values.service.port }}
{{- else }}
  kubectl {{ $in }} port-forward service/{{ $name }} 8080:{{ .Values.service.port }} &
  curl http://127.0.0.1:8080
{{- end }}
`;

const IGNORED = ".DS_Store\n.git/\n.gitignore\n*.swp\n*.bak\n*.tmp\n*.orig\n*~\n.idea/\n.vscode/\n";

const FILES: Readonly<Record<string, string>> = {
  "Chart.yaml": CHART,
  "values.yaml": VALUES,
  ".helmignore": IGNORED,
  "templates/ingress.yaml": INGRESS,
  "templates/deployment.yaml": DEPLOYMENT,
  "templates/service.yaml": SERVICE,
  "templates/serviceaccount.yaml": SERVICE_ACCOUNT,
  "templates/hpa.yaml": AUTOSCALER,
  "templates/NOTES.txt": NOTES,
  "templates/_helpers.tpl": HELPERS,
  "templates/tests/test-connection.yaml": TEST,
};

/** The files of a new chart. */
export const newChart = (name: string): readonly ChartFile[] =>
  Object.entries(FILES).map(([file, text]) => ({ name: file, text: text.replaceAll("CHART", name) }));
