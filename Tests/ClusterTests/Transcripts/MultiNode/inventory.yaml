machines:
- {name: node-1, internalIP: 172.30.0.11, zone: a, region: r, instanceType: small}
- {name: node-2, internalIP: 172.30.0.12, externalIP: 198.51.100.12, zone: b}
- {name: spare, internalIP: 198.51.100.13, state: running}
loadBalancers: {interface: up0, addresses: [192.0.2.100/31]}
