# One host for the three services. The longest matching path wins.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  annotations: {nginx.ingress.kubernetes.io/ssl-redirect: "true"}
spec:
  tls:
  - {hosts: [shop.localhost], secretName: shop-tls}
  rules:
  - host: shop.localhost
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service: {name: web, port: {number: 80}}
      - path: /api/products
        pathType: Prefix
        backend:
          service: {name: catalog, port: {number: 80}}
      - path: /api/orders
        pathType: Prefix
        backend:
          service: {name: orders, port: {number: 80}}
