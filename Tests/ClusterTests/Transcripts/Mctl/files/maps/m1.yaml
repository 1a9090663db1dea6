---
{apiVersion: v1, kind: ConfigMap, metadata: {name: m1, labels: {set: m, a.io/n: '1'}}, data: {k: v1}}
