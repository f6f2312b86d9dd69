apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-api
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: kubernetes-dashboard-api }
  template:
    metadata:
      labels: { app.kubernetes.io/name: kubernetes-dashboard-api }
    spec:
      containers:
        - name: api
          image: kubernetesui/dashboard-api:1.14.0
          ports:
            - containerPort: 8000
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-api
spec:
  selector: { app.kubernetes.io/name: kubernetes-dashboard-api }
  ports:
    - { port: 8000, targetPort: 8000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-auth
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: kubernetes-dashboard-auth }
  template:
    metadata:
      labels: { app.kubernetes.io/name: kubernetes-dashboard-auth }
    spec:
      containers:
        - name: auth
          image: kubernetesui/dashboard-auth:1.4.0
          ports:
            - containerPort: 8000
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-auth
spec:
  selector: { app.kubernetes.io/name: kubernetes-dashboard-auth }
  ports:
    - { port: 8000, targetPort: 8000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-metrics-scraper
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: kubernetes-dashboard-metrics-scraper }
  template:
    metadata:
      labels: { app.kubernetes.io/name: kubernetes-dashboard-metrics-scraper }
    spec:
      containers:
        - name: metrics-scraper
          image: kubernetesui/dashboard-metrics-scraper:1.2.2
          ports:
            - containerPort: 8000
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-metrics-scraper
spec:
  selector: { app.kubernetes.io/name: kubernetes-dashboard-metrics-scraper }
  ports:
    - { port: 8000, targetPort: 8000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-web
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: kubernetes-dashboard-web }
  template:
    metadata:
      labels: { app.kubernetes.io/name: kubernetes-dashboard-web }
    spec:
      containers:
        - name: web
          image: kubernetesui/dashboard-web:1.7.0
          ports:
            - containerPort: 8000
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-web
spec:
  selector: { app.kubernetes.io/name: kubernetes-dashboard-web }
  ports:
    - { port: 8000, targetPort: 8000 }
---
# The dashboard of old stands where the real chart has a proxy: it has the page.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-kong
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: kubernetes-dashboard-kong }
  template:
    metadata:
      labels: { app.kubernetes.io/name: kubernetes-dashboard-kong }
    spec:
      containers:
        - name: kong
          image: kubernetesui/dashboard:v2.7.0
          args: [--auto-generate-certificates]
          readinessProbe:
            httpGet: { scheme: HTTPS, path: /, port: 8443 }
          ports:
            - containerPort: 8443
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-kong-proxy
spec:
  type: {{ .Values.kong.proxy.type }}
  selector: { app.kubernetes.io/name: kubernetes-dashboard-kong }
  ports:
    - { port: 443, targetPort: 8443 }
