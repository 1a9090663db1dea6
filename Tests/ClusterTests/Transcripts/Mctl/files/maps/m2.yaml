---
{apiVersion: v1, kind: ConfigMap, metadata: {name: m2, labels: {set: m, a.io/n: '2'}}, data: {k: v2}}
