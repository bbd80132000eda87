/** Sample inputs. They describe the same services, so that one can be merged into the other. */
export const examples = {
  flowchart: `flowchart LR
  users((Users)) --> web[Web shop]
  web --> orders[Order service] & catalog[Catalog]
  web -.->|suggestions| ads[Ad server]
  orders & catalog --> db[(PostgreSQL)]
`,
  manifests: `apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: orders
          resources:
            requests: { cpu: 500m }
            limits: { cpu: 1 }
          readinessProbe:
            httpGet: { path: /ready, port: 8080 }
            periodSeconds: 5
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: orders }
spec:
  scaleTargetRef: { kind: Deployment, name: orders }
  minReplicas: 2
  maxReplicas: 8
`,
}

/** Loads the traces of a small shop. `npm run verify:real -- --record-example` records them. */
export async function loadExampleTraces(): Promise<File> {
  const { default: text } = await import('./example-traces.jsonl?raw')
  return new File([text], 'example-traces.jsonl')
}
