---
{apiVersion: example.com/v1, kind: Cat, metadata: {name: tom}, spec: {lives: 9, toys: [a, b]}}
