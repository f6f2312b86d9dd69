apiVersion: v1
kind: Namespace
metadata:
  name: tekton-pipelines
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelines.tekton.dev
spec:
  group: tekton.dev
  names:
    kind: Pipeline
    listKind: PipelineList
    plural: pipelines
    singular: pipeline
    categories: [tekton, tekton-pipelines]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelineruns.tekton.dev
spec:
  group: tekton.dev
  names:
    kind: PipelineRun
    listKind: PipelineRunList
    plural: pipelineruns
    singular: pipelinerun
    categories: [tekton, tekton-pipelines]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Succeeded, type: string, jsonPath: '.status.conditions[?(@.type=="Succeeded")].status' }
        - { name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Succeeded")].reason' }
        - { name: StartTime, type: date, jsonPath: .status.startTime }
        - { name: CompletionTime, type: date, jsonPath: .status.completionTime }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tasks.tekton.dev
spec:
  group: tekton.dev
  names:
    kind: Task
    listKind: TaskList
    plural: tasks
    singular: task
    categories: [tekton, tekton-pipelines]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: taskruns.tekton.dev
spec:
  group: tekton.dev
  names:
    kind: TaskRun
    listKind: TaskRunList
    plural: taskruns
    singular: taskrun
    categories: [tekton, tekton-pipelines]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Succeeded, type: string, jsonPath: '.status.conditions[?(@.type=="Succeeded")].status' }
        - { name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Succeeded")].reason' }
        - { name: StartTime, type: date, jsonPath: .status.startTime }
        - { name: CompletionTime, type: date, jsonPath: .status.completionTime }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tekton-pipelines-controller
  namespace: tekton-pipelines
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tekton-pipelines-controller
rules:
  - apiGroups: [tekton.dev]
    resources: ["*"]
    verbs: ["*"]
  - apiGroups: [""]
    resources: [events, pods]
    verbs: ["*"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tekton-pipelines-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tekton-pipelines-controller
subjects:
  - kind: ServiceAccount
    name: tekton-pipelines-controller
    namespace: tekton-pipelines
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tekton-events-controller
  namespace: tekton-pipelines
spec:
  selector:
    matchLabels:
      app: tekton-events-controller
  template:
    metadata:
      labels:
        app: tekton-events-controller
    spec:
      serviceAccountName: tekton-pipelines-controller
      containers:
        - name: tekton-events-controller
          image: ghcr.io/tektoncd/pipeline/events:v1.6.0
          ports:
            - containerPort: 9090
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tekton-pipelines-controller
  namespace: tekton-pipelines
spec:
  selector:
    matchLabels:
      app: tekton-pipelines-controller
  template:
    metadata:
      labels:
        app: tekton-pipelines-controller
    spec:
      serviceAccountName: tekton-pipelines-controller
      containers:
        - name: tekton-pipelines-controller
          image: ghcr.io/tektoncd/pipeline/controller:v1.6.0
          ports:
            - containerPort: 9090
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tekton-pipelines-webhook
  namespace: tekton-pipelines
spec:
  selector:
    matchLabels:
      app: tekton-pipelines-webhook
  template:
    metadata:
      labels:
        app: tekton-pipelines-webhook
    spec:
      serviceAccountName: tekton-pipelines-controller
      containers:
        - name: tekton-pipelines-webhook
          image: ghcr.io/tektoncd/pipeline/webhook:v1.6.0
          ports:
            - containerPort: 9090
