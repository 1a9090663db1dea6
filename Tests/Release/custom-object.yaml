# It can be created only once the CRD in objects.yaml is served.
apiVersion: example.com/v1
kind: Widget
metadata: {name: one, namespace: shop}
spec: {size: 3}
