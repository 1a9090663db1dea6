# Nothing is allowed but DNS, and what the policies below add.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  egress:
  - to:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: kube-system}
      podSelector:
        matchLabels: {k8s-app: kube-dns}
    ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
---
# With another ingress controller, put its namespace and labels here.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: from-ingress}
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [web, catalog, orders]}]
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: kube-system}
      podSelector:
        matchLabels: {k8s-app: martlet-ingress}
    ports: [{port: http}]
---
# A connection must be allowed at both of its ends: by this policy, and by the next.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: orders-to-backends}
spec:
  podSelector:
    matchLabels: {app: orders}
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector:
        matchExpressions: [{key: app, operator: In, values: [catalog, database]}]
    ports: [{port: http}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: backends-from-orders}
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [catalog, database]}]
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: orders}
    ports: [{port: http}]
