---
{apiVersion: v1, kind: ConfigMap, metadata: {name: m10, labels: {set: m, a.io/n: '10'}}, data: {k: v10}}
