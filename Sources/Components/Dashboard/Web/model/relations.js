/** @file Works out which objects belong together. */

import { forRouteKinds, gatewayGroup, gatewayKind, kindOfReference, kinds } from '../api/kinds.js';

const podOwners = [kinds.deployments, kinds.statefulsets, kinds.daemonsets, kinds.replicasets, kinds.jobs];

/** Returns the name of the StorageClass of a volume or a claim. The legacy annotation takes precedence. */
export function storageClassOf({ metadata, spec }) {
  return metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName;
}

/** Returns the specification of the pods that an object is or makes, if it has one. */
export function podSpecOf(kind, { spec, template }) {
  if (kind === kinds.pods) return spec;
  if (['podtemplates', 'replicationcontrollers'].includes(kind.id)) return (template ?? spec?.template)?.spec;
  if (kind === kinds.cronjobs) return spec.jobTemplate.spec.template.spec;
  return podOwners.includes(kind) ? spec.template.spec : undefined;
}

/** Returns a label selector in the form that a query takes. */
export function selectorText({ matchLabels = {}, matchExpressions = [] }) {
  const terms = matchExpressions.map(({ key, operator, values }) =>
    ({ Exists: key, DoesNotExist: `!${key}` })[operator] ?? `${key} ${operator.toLowerCase()} (${values})`);
  return [...Object.entries(matchLabels).map((pair) => pair.join('=')), ...terms].join(',');
}

/** Returns the query for the pods of a workload, a Service or a node, or null for any other object. */
export function podQueryOf(kind, { metadata: { namespace, name }, spec }) {
  if (kind === kinds.nodes) return { namespace: undefined, fieldSelector: `spec.nodeName=${name}` };
  const hasPlainSelector = kind === kinds.services || kind.id === 'replicationcontrollers';
  const selector = hasPlainSelector ? { matchLabels: spec.selector } : podOwners.includes(kind) && spec.selector;
  const labelSelector = selector && selectorText(selector);
  return labelSelector ? { namespace, labelSelector } : null;
}

/** Tells whether a Service sends traffic to pods with this metadata. */
export function selects(service, { namespace, labels = {} }) {
  const terms = Object.entries(service.spec.selector ?? {});
  return service.metadata.namespace === namespace && terms.length > 0
    && terms.every(([key, value]) => labels[key] === value);
}

/** Returns the names of the Services behind an Ingress. */
export function backendsOf({ spec = {} }) {
  const paths = (spec.rules ?? []).flatMap((rule) => rule.http?.paths ?? []);
  const backends = [spec.defaultBackend, ...paths.map((path) => path.backend)];
  return [...new Set(backends.map((backend) => backend?.service?.name).filter(Boolean))];
}

/** Returns a function that resolves a reference of the Gateway API to `{kind, namespace, name}`. */
const resolver = (usual) => (reference, { metadata }) => {
  const { group, kind, namespace, name } = { ...usual, namespace: metadata.namespace, ...reference };
  return { kind: kindOfReference({ apiVersion: `${group}/`, kind }), namespace, name };
};

export const parentOf = resolver({ group: gatewayGroup, kind: 'Gateway' });
export const backendOf = resolver({ group: '', kind: 'Service' });

/** Returns the Gateways that a route is attached to. */
export const parentsOf = (route) => (route.spec?.parentRefs ?? []).map((reference) => parentOf(reference, route));

/** Returns the Services behind a route. */
export const routeBackendsOf = (route) => (route.spec?.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs)
  .map((reference) => backendOf(reference, route));

/** Returns the role of a binding. */
export const roleOf = ({ metadata: { namespace }, roleRef: { kind, name } }) =>
  ({ kind: kind === 'Role' ? kinds.roles : kinds.clusterroles, namespace, name });

export const isOwnedBy = ({ metadata }, { uid }) => metadata.ownerReferences?.some((owner) => owner.uid === uid);

export const controllerOf = ({ metadata }) => metadata.ownerReferences?.find(({ controller }) => controller);

/** Returns a reference to the workload of a pod. The name of a Deployment follows from that of its ReplicaSet. */
export function workloadOf(pod) {
  const owner = controllerOf(pod);
  const suffix = `-${pod.metadata.labels?.['pod-template-hash']}`;
  if (owner?.kind !== 'ReplicaSet' || !owner.name.endsWith(suffix)) return owner;
  return { apiVersion: 'apps/v1', kind: 'Deployment', name: owner.name.slice(0, -suffix.length) };
}

function podReferences({ volumes = [], initContainers = [], containers, imagePullSecrets = [], ...spec }) {
  const sources = [
    ...volumes.flatMap((volume) => volume.projected?.sources ?? volume),
    ...[...initContainers, ...containers].flatMap(({ env = [], envFrom = [] }) =>
      [...envFrom, ...env.map((variable) => variable.valueFrom ?? {})]),
  ];
  return [
    [kinds.nodes, spec.nodeName],
    [kinds.serviceaccounts, spec.serviceAccountName],
    ...imagePullSecrets.map(({ name }) => [kinds.secrets, name]),
    ...sources.flatMap((source) => [
      [kinds.configmaps, (source.configMap ?? source.configMapRef ?? source.configMapKeyRef)?.name],
      [kinds.secrets, source.secret?.secretName ?? (source.secret ?? source.secretRef ?? source.secretKeyRef)?.name],
      [kinds.persistentvolumeclaims, source.persistentVolumeClaim?.claimName],
    ]),
  ];
}

const bindingReferences = (binding) => [
  [roleOf(binding).kind, binding.roleRef.name],
  ...(binding.subjects ?? []).filter(({ kind }) => kind === 'ServiceAccount')
    .map(({ name, namespace }) => [kinds.serviceaccounts, name, namespace]),
];

const routeReferences = (route) =>
  [...parentsOf(route), ...routeBackendsOf(route)].map(({ kind, name, namespace }) => [kind, name, namespace]);

const referrers = {
  [kinds.rolebindings.id]: bindingReferences,
  [kinds.clusterrolebindings.id]: bindingReferences,
  ...forRouteKinds(routeReferences),
  [`gateways.${gatewayGroup}`]: ({ spec: { gatewayClassName, listeners = [] } = {} }) => [
    [gatewayKind('gatewayclasses'), gatewayClassName],
    ...listeners.flatMap(({ tls }) => tls?.certificateRefs ?? []).map((it) => [kinds.secrets, it.name, it.namespace]),
  ],
  'ingresses.networking.k8s.io': (ingress) => [
    ...backendsOf(ingress).map((name) => [kinds.services, name]),
    ...(ingress.spec.tls ?? []).map(({ secretName }) => [kinds.secrets, secretName]),
  ],
  persistentvolumeclaims: (claim) =>
    [[kinds.persistentvolumes, claim.spec.volumeName], [kinds.storageclasses, storageClassOf(claim)]],
  persistentvolumes: (volume) => [
    [kinds.persistentvolumeclaims, volume.spec.claimRef?.name, volume.spec.claimRef?.namespace],
    [kinds.storageclasses, storageClassOf(volume)],
  ],
  'horizontalpodautoscalers.autoscaling': ({ spec: { scaleTargetRef: target } }) =>
    [[kindOfReference(target), target.name]],
};

/** Returns the objects that an object names, each as `{kind, namespace, name}`. */
export function referencesOf(kind, object) {
  const podSpec = podSpecOf(kind, object);
  const found = new Map();
  const references = podSpec ? podReferences(podSpec) : referrers[kind.id]?.(object) ?? [];
  for (const [target, name, namespace = object.metadata.namespace] of references) {
    if (target && name) found.set(`${target.id}/${namespace}/${name}`, { kind: target, name, namespace });
  }
  return [...found.values()];
}

/** Tells whether an object of some kind names the object of another kind that has this identity. */
export const refersTo = (kind, object, target, { namespace, name }) => referencesOf(kind, object).some((reference) =>
  reference.kind === target && reference.name === name && (!target.namespaced || reference.namespace === namespace));
