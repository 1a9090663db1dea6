/** @file Works out which objects belong together. */

import { kindOfReference, kinds } from '../api/kinds.js';

const podOwners = [kinds.deployments, kinds.statefulsets, kinds.daemonsets, kinds.replicasets, kinds.jobs];

/** Returns the specification of the pods that an object is or makes, if it has one. */
export function podSpecOf(kind, { spec }) {
  if (kind === kinds.pods) return spec;
  if (kind === kinds.cronjobs) return spec.jobTemplate.spec.template.spec;
  return podOwners.includes(kind) ? spec.template.spec : undefined;
}

function selectorText({ matchLabels = {}, matchExpressions = [] }) {
  const terms = matchExpressions.map(({ key, operator, values }) =>
    ({ Exists: key, DoesNotExist: `!${key}` })[operator] ?? `${key} ${operator.toLowerCase()} (${values})`);
  return [...Object.entries(matchLabels).map((pair) => pair.join('=')), ...terms].join(',');
}

/** Returns the query for the pods of a workload, a Service or a node, or null for any other object. */
export function podQueryOf(kind, { metadata: { namespace, name }, spec }) {
  if (kind === kinds.nodes) return { namespace: undefined, fieldSelector: `spec.nodeName=${name}` };
  const selector = kind === kinds.services ? { matchLabels: spec.selector } : podOwners.includes(kind) && spec.selector;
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

/** Returns a reference to the workload of a pod. The name of a Deployment follows from that of its ReplicaSet. */
export function workloadOf({ metadata: { ownerReferences = [], labels = {} } }) {
  const owner = ownerReferences.find((reference) => reference.controller);
  const suffix = `-${labels['pod-template-hash']}`;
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

const referrers = {
  'ingresses.networking.k8s.io': (ingress) => [
    ...backendsOf(ingress).map((name) => [kinds.services, name]),
    ...(ingress.spec.tls ?? []).map(({ secretName }) => [kinds.secrets, secretName]),
  ],
  persistentvolumeclaims: ({ spec }) =>
    [[kinds.persistentvolumes, spec.volumeName], [kinds.storageclasses, spec.storageClassName]],
  persistentvolumes: ({ spec: { claimRef = {}, storageClassName } }) =>
    [[kinds.persistentvolumeclaims, claimRef.name, claimRef.namespace], [kinds.storageclasses, storageClassName]],
  'horizontalpodautoscalers.autoscaling': ({ spec: { scaleTargetRef: target } }) =>
    [[kindOfReference(target), target.name]],
};

/** Returns the objects that an object names, each as `{kind, namespace, name}`. */
export function referencesOf(kind, object) {
  const podSpec = podSpecOf(kind, object);
  const found = new Map();
  for (const [target, name, namespace] of podSpec ? podReferences(podSpec) : referrers[kind.id]?.(object) ?? []) {
    if (!target || !name) continue;
    found.set(`${target.id}/${name}`, { kind: target, name, namespace: namespace ?? object.metadata.namespace });
  }
  return [...found.values()];
}
