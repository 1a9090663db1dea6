# shellcheck shell=bash
# Functions for the tests of the horizontal pod autoscaler.

# autoscale DEPLOYMENT MINIMUM METRIC: applies an autoscaler with at most three replicas.
autoscale() {
    apply << END
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: $1}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $1}
  minReplicas: $2
  maxReplicas: 3
  metrics: [$3]
  behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
END
}
