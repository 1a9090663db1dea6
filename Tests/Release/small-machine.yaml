# The custom resources of small-machine.sh. They make the API server use the schemas of all four add-ons.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: web}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: web}
spec: {dnsNames: [web.example.com], issuerRef: {name: web}, secretName: web}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web}
spec: {project: default, source: {repoURL: "https://example.com/web.git", path: .}, destination: {name: in-cluster}}
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: web}
spec: {serviceMonitorSelector: {}}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: web}
spec: {selector: {}, endpoints: [{targetPort: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: web-0, port: 80}]}]}
