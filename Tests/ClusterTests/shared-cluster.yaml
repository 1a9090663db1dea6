# The settings of the clusters that transcripts share. They shorten the timers for which tests would wait.
apiVersion: martlet.io/v1
kind: ClusterConfiguration
apiServer:
  runtimeConfig: [resource.k8s.io/v1beta1=true]
dashboard:
  enabled: true
# Ingress/requests reads the log.
ingress: {accessLog: true, trustedProxies: [192.0.2.1/32]}
# The default of 15 seconds would keep the tests of autoscalers waiting.
controllers: {autoscalerSyncPeriod: 3s}
