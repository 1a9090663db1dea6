/** @file The summaries of Services, Ingresses, policies and the Gateway API. `object/summary.js` has the format. */

import { forRouteKinds, gatewayKind, kindOfReference, kinds, routeKinds } from '../api/kinds.js';
import { h } from '../core/dom.js';
import { conditionsOf } from '../model/health.js';
import { peer, phrase, portRange, routeMatch, selection } from '../model/phrases.js';
import { backendOf, parentOf, refersTo, selectorText } from '../model/relations.js';
import { lines } from '../widgets/fields.js';
import { badge, objectLink } from '../widgets/parts.js';

const linkTo = (target) => target && objectLink(kindOfReference(target), target);

const endpointsOf = (slices) => slices.flatMap(({ endpoints, ports }) =>
  (endpoints ?? []).map((endpoint) => ({ ...endpoint, ports })));

const endpointColumns = {
  Address: 'addresses',
  Ports: ({ ports }) => ports?.map(portRange),
  State: ({ conditions: { ready, terminating } = {} }) => badge(ready === false
    ? { level: 'busy', label: terminating ? 'Terminating' : 'Not ready' } : { level: 'good', label: 'Ready' }),
  Pod: ({ targetRef }) => linkTo(targetRef),
  Node: ({ nodeName }) => objectLink(kinds.nodes, { name: nodeName }),
};

function pathsOf({ spec: { rules = [], defaultBackend } = {} }) {
  const paths = rules.flatMap(({ host, http }) => http?.paths.map((path) => ({ host, ...path })) ?? []);
  return defaultBackend ? [...paths, { backend: defaultBackend, pathType: 'All other requests' }] : paths;
}

/** Describes the address of a path. It is a link unless it stands for many hosts or is a pattern. */
function pathLink({ host, path = '/' }, { spec, status }) {
  const { ip, hostname } = status?.loadBalancer?.ingress?.[0] ?? {};
  const name = host ?? hostname ?? (ip?.includes(':') ? `[${ip}]` : ip) ?? '*';
  const isSecure = spec.tls?.some(({ hosts }) =>
    !hosts || hosts.includes(name) || hosts.includes(name.replace(/^[^.]+/, '*')));
  const url = `${isSecure ? 'https' : 'http'}://${name}${path}`;
  const isPlain = /^([\w.-]+|\[[\da-f:]+\])$/i.test(name) && /^\/[\w./~%-]*$/.test(path);
  return isPlain ? h('a', { href: url, target: '_blank', rel: 'noopener noreferrer' }, url) : url;
}

/** Returns the table of one direction of a NetworkPolicy. Whether it is restricted decides what no rules mean. */
const traffic = (title, type, side) => ({
  title,
  rows: ({ spec }) => (spec.policyTypes.includes(type) ? spec[type.toLowerCase()] : []),
  columns: {
    [`Allowed ${side}`]: (rule) => lines(rule[side]?.map(peer)) ?? 'anywhere',
    Ports: ({ ports }) => (ports?.length ? ports.map(portRange) : 'all'),
  },
  otherwise: ({ spec }) =>
    (spec.policyTypes.includes(type) ? 'Denied, unless another policy allows it.' : 'Not restricted by this policy.'),
});

/** Describes the conditions of a listener or of a route's parent: the first that fails, or else that all hold. */
function verdict(status) {
  const conditions = conditionsOf({ status });
  if (!conditions.length) return badge({ level: 'busy', label: 'No answer yet' });
  const isProblem = (type) => ['Conflicted', 'PartiallyInvalid', 'OverlappingTLSConfig'].includes(type);
  const failure = conditions.find((it) => (isProblem(it.type) ? it.status === 'True' : it.status !== 'True'));
  return lines([badge({ level: failure ? 'bad' : 'good', label: failure?.reason ?? 'Accepted' }), failure?.message]);
}

const listenerStatus = ({ name }, { status }) => status?.listeners?.find((listener) => listener.name === name);

function parentStatus(reference, route) {
  const identify = (it) => {
    const { kind, namespace, name } = parentOf(it, route);
    return [kind?.id, namespace, name, it.sectionName, it.port].join();
  };
  return route.status?.parents?.find(({ parentRef }) => identify(parentRef) === identify(reference));
}

const route = {
  tables: [{
    title: 'Rules', rows: 'spec.rules', otherwise: () => 'There are no rules.',
    columns: {
      Requests: ({ matches }) => lines(matches?.map((match) => routeMatch(match) || 'all')) ?? 'all',
      Filters: ({ filters }) => filters?.map(({ type }) => type),
      'Go to': ({ backendRefs = [] }, object) => lines(backendRefs.map((reference) => {
        const { kind, ...identity } = backendOf(reference, object);
        return [objectLink(kind, identity), reference.port && `:${reference.port}`,
          backendRefs.length > 1 && ` (weight ${reference.weight ?? 1})`];
      })),
    },
  }, {
    title: 'Gateways', rows: 'spec.parentRefs', otherwise: () => 'It is attached to no Gateway.',
    columns: {
      Gateway: (reference, object) => objectLink(parentOf(reference, object).kind, parentOf(reference, object)),
      Namespace: 'namespace',
      Listener: ({ sectionName, port }) => sectionName ?? port ?? 'all',
      State: (reference, object) => verdict(parentStatus(reference, object)),
    },
  }],
};

export const network = {
  services: {
    facts: {
      'Cluster address': ({ spec, status }) => (status?.loadBalancer?.ingress ? spec.clusterIPs : null),
      'External addresses': 'spec.externalIPs',
      'Name in the cluster': ({ metadata }) => `${metadata.name}.${metadata.namespace}.svc`,
      'External traffic': 'spec.externalTrafficPolicy',
      'Session affinity': ({ spec }) => (spec.sessionAffinity === 'None' ? null : spec.sessionAffinity),
    },
    tables: [{
      title: 'Ports', rows: 'spec.ports',
      columns: {
        Name: 'name', Port: portRange, 'Target port': 'targetPort', 'Node port': 'nodePort',
        Protocol: 'appProtocol',
      },
    }, {
      title: 'Endpoints', rows: (_, slices) => endpointsOf(slices), columns: endpointColumns,
      source: ({ metadata: { namespace, name } }) =>
        ({ kind: kinds.endpointslices, query: { namespace, labelSelector: `kubernetes.io/service-name=${name}` } }),
      otherwise: ({ spec }) => spec.type !== 'ExternalName' && 'There are no endpoints, so connections are refused.',
    }],
  },
  'endpointslices.discovery.k8s.io': {
    facts: {
      Service: ({ metadata: { namespace, labels } }) =>
        objectLink(kinds.services, { namespace, name: labels?.['kubernetes.io/service-name'] }),
      Family: 'addressType',
    },
    tables: [{
      title: 'Endpoints', rows: (slice) => endpointsOf([slice]), columns: endpointColumns,
      otherwise: () => 'There are no endpoints.',
    }],
  },
  endpoints: {
    tables: [{
      title: 'Endpoints', columns: endpointColumns, otherwise: () => 'There are no endpoints.',
      rows: ({ subsets = [] }) => subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports }) =>
        [...addresses, ...notReadyAddresses].map((address) =>
          ({ ...address, addresses: address.ip, ports, conditions: { ready: addresses.includes(address) } }))),
    }],
  },
  'ingresses.networking.k8s.io': {
    facts: { Class: 'spec.ingressClassName' },
    tables: [{
      title: 'Paths', rows: pathsOf,
      columns: {
        Address: pathLink,
        Match: 'pathType',
        Service: ({ backend: { service, resource } }, { metadata: { namespace } }) => (service
          ? objectLink(kinds.services, { namespace, name: service.name }) : `${resource.kind} ${resource.name}`),
        Port: ({ backend: { service } }) => service?.port?.number ?? service?.port?.name,
      },
    }, {
      title: 'Certificates', rows: 'spec.tls',
      columns: {
        Hosts: ({ hosts }) => hosts ?? 'all',
        Secret: ({ secretName: name }, { metadata: { namespace } }) => objectLink(kinds.secrets, { namespace, name }),
      },
    }],
  },
  'ingressclasses.networking.k8s.io': {
    facts: {
      Controller: 'spec.controller',
      Default: ({ metadata }) => metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
      Parameters: ({ spec }) => phrase(spec?.parameters?.kind, spec?.parameters?.name),
    },
  },
  'networkpolicies.networking.k8s.io': {
    tables: [traffic('Incoming traffic', 'Ingress', 'from'), traffic('Outgoing traffic', 'Egress', 'to')],
    members: ({ metadata: { namespace }, spec }) =>
      ({ kind: kinds.pods, query: { namespace, labelSelector: selectorText(spec.podSelector ?? {}) } }),
  },
  'servicecidrs.networking.k8s.io': { facts: { Ranges: 'spec.cidrs' } },
  'ipaddresses.networking.k8s.io': {
    facts: {
      'Taken by': ({ spec: { parentRef: it } }) =>
        objectLink(!it.group && kinds[it.resource], it, `${it.resource}/${it.name}`),
    },
  },
  'gatewayclasses.gateway.networking.k8s.io': {
    facts: { Controller: 'spec.controllerName', Purpose: 'spec.description' },
  },
  'gateways.gateway.networking.k8s.io': {
    tables: [{
      title: 'Listeners', rows: 'spec.listeners',
      columns: {
        Name: 'name',
        Port: portRange,
        Host: ({ hostname }) => hostname ?? 'all',
        Certificates: ({ tls }, { metadata }) => tls?.certificateRefs?.map(({ name, namespace = metadata.namespace }) =>
          objectLink(kinds.secrets, { namespace, name })),
        'Routes from': ({ allowedRoutes: { namespaces: { from, selector } = {} } = {} }) =>
          ({ All: 'all namespaces', Selector: selection('namespaces', selector) })[from] ?? 'this namespace',
        Routes: (listener, gateway) => listenerStatus(listener, gateway)?.attachedRoutes,
        State: (listener, gateway) => verdict(listenerStatus(listener, gateway)),
      },
    }],
    members: ({ metadata }) => routeKinds().map((kind) =>
      ({ kind, query: {}, test: (object) => refersTo(kind, object, gatewayKind('gateways'), metadata) })),
  },
  ...forRouteKinds(route),
  'referencegrants.gateway.networking.k8s.io': {
    facts: {
      Lets: ({ spec }) => lines(spec?.from?.map(({ kind, namespace }) => `each ${kind} in ${namespace}`)),
      'Refer to': ({ spec }) => lines(spec?.to?.map(({ kind, name }) => (name ? `${kind} ${name}` : `each ${kind}`))),
    },
  },
};
