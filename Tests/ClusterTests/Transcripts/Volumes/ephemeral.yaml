apiVersion: v1
kind: Pod
metadata: {name: ephemeral}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: "martlet.local/hello:1", volumeMounts: [{name: v, mountPath: /v}]}]
  volumes:
  - name: v
    ephemeral:
      volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}
