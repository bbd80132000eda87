---
# Source: web/templates/service.yaml
kind: Service
spec: [
---
# Source: web/templates/hpa.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef: { kind: Deployment, name: web }
  maxReplicas: 5
