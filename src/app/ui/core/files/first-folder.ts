/** The manifests of the page's first workload. A test compares them with those that the cluster creates. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";

const PRE_STOP = `
          lifecycle:
            preStop:
              sleep:
                seconds: 5`;

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: kubarium/web:1.0
          ports:
            - containerPort: 8080
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 256Mi
          readinessProbe:
            httpGet:
              path: /
              port: 8080
            periodSeconds: 5${PRE_STOP}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  labels:
    app: web
spec:
  type: LoadBalancer
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8080
`;

export const FIRST_FOLDER: { readonly name: string; readonly files: readonly ManifestFile[] } = {
  name: "web",
  files: [{ name: "web.yaml", text: WEB }],
};

/** The files that nobody has edited. A stored first folder may lack the preStop hook. */
export const FIRST_FOLDER_STARTERS: readonly ManifestFile[] = FIRST_FOLDER.files.flatMap((file) => [
  file,
  { ...file, text: file.text.replace(PRE_STOP, "") },
]);
