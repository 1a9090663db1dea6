apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  terminationGracePeriodSeconds: 1
  volumes:
  - {name: old, configMap: {name: old}}
  - {name: live, secret: {secretName: live}}
  - {name: data, persistentVolumeClaim: {claimName: data}}
  - {name: node, hostPath: {path: DIRECTORY}}
  - {name: unused, secret: {secretName: absent}}
  # Each container is restarted only once, which takes no back-off.
  containers:
  - name: c
    image: martlet.local/hello:1
    args: [c]
    command: &command
    - sh
    - -c
    - |
      echo `cat /old/a` `cat /live/a` $SETTING $PASSWORD >> /node/starts-$0
      until busybox rm /node/end-$0 2> /dev/null; do sleep 0.3; done
    env: &env
    - {name: SETTING, valueFrom: {configMapKeyRef: {name: settings, key: a}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: password, key: a}}}
    volumeMounts: &mounts
    - {name: old, mountPath: /old}
    - {name: live, mountPath: /live}
    - {name: data, mountPath: /data}
    - {name: node, mountPath: /node}
  - {name: d, image: "martlet.local/hello:1", args: [d], command: *command, env: *env, volumeMounts: *mounts}
