/** @file Says which properties of each kind its list and its summary show. */

import { forRouteKinds, gatewayGroup, kindOfReference, kinds } from '../api/kinds.js';
import { age, bytes, quantity, sum } from '../core/format.js';
import { objectLink } from '../widgets/parts.js';
import { replicasOf } from './health.js';
import { metricsOf, ruleTargets, selection } from './phrases.js';
import { backendsOf, parentsOf, roleOf, routeBackendsOf, storageClassOf } from './relations.js';

const [narrow, wide] = ['84px', 'minmax(140px, 1.6fr)'];

/** Defines a column whose functions take an object. */
const column = (title, value, width, cell = value) => ({ title, value, width, cell });

const optional = (definition) => ({ ...definition, optional: true });

const timeColumn = (title, time, width = narrow) =>
  column(title, (object) => -Date.parse(time(object)) || 0, width, (object) => age(time(object)));

const linkColumn = (title, kind, name) => column(title, name, undefined, (object) =>
  objectLink(kind, { namespace: object.metadata.namespace, name: name(object) }));

const sizeColumn = (size) => column('Size', (object) => quantity(size(object)), narrow, size);

const addresses = ({ status }) => status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname).join(', ');
const images = column('Images', ({ spec }) => spec.template.spec.containers.map(({ image }) => image).join(', '), wide);
const statuses = (pod) => pod.status?.containerStatuses ?? [];
const storageClass = linkColumn('Class', kinds.storageclasses, storageClassOf);

const workload = [
  column('Ready', (object) => replicasOf(object).ready, narrow, (object) => {
    const { ready, wanted } = replicasOf(object);
    return `${ready}/${wanted}`;
  }),
  images,
];

const distinct = (words) => [...new Set(words)].join(', ');
const names = (objects) => distinct(objects.map(({ name }) => name));

const role = [column('Resources', ({ rules }) =>
  distinct(rules?.flatMap((rule) => ruleTargets(rule).split(', '))), 'minmax(140px, 4fr)')];

const binding = [
  column('Role', ({ roleRef }) => roleRef.name, wide, (object) => objectLink(roleOf(object).kind, roleOf(object))),
  column('Given to', ({ subjects }) => names(subjects ?? []), wide),
];

const route = [
  column('Hosts', ({ spec }) => spec?.hostnames?.join(', ') ?? '*', wide),
  column('Gateways', (object) => names(parentsOf(object))),
  column('Services', (object) => names(routeBackendsOf(object))),
];

const lastSeen = (event) =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

export const ageColumn = timeColumn('Age', ({ metadata }) => metadata.creationTimestamp, '60px');

const columns = {
  pods: [
    optional(column('Ready', (pod) =>
      `${sum(statuses(pod), ({ ready }) => ready)}/${pod.spec.containers.length}`, '64px')),
    column('Restarts', (pod) => sum(statuses(pod), ({ restartCount }) => restartCount), '80px'),
    optional(linkColumn('Node', kinds.nodes, ({ spec }) => spec.nodeName)),
  ],
  'deployments.apps': workload,
  'statefulsets.apps': workload,
  'daemonsets.apps': workload,
  'replicasets.apps': workload,
  'jobs.batch': [
    column('Completed', ({ spec, status }) => `${status?.succeeded ?? 0}/${spec.completions ?? 1}`),
    images,
  ],
  'cronjobs.batch': [
    column('Schedule', ({ spec }) => spec.schedule),
    column('Active', ({ status }) => status?.active?.length ?? 0, narrow),
    timeColumn('Last run', ({ status }) => status?.lastScheduleTime),
  ],
  services: [
    column('Type', ({ spec }) => spec.type, '116px'),
    column('Address', (service) => addresses(service) ?? service.spec.externalName ?? service.spec.clusterIP, '132px'),
    column('Ports', ({ spec }) => spec.ports?.map(({ port, nodePort, protocol }) =>
      `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`).join(', '), 'minmax(124px, 1fr)'),
  ],
  'ingresses.networking.k8s.io': [
    column('Hosts', ({ spec }) => spec.rules?.map(({ host }) => host ?? '*').join(', ') ?? '*', wide),
    column('Services', (ingress) => backendsOf(ingress).join(', ')),
    column('Address', addresses),
  ],
  [`gateways.${gatewayGroup}`]: [
    column('Class', ({ spec }) => spec?.gatewayClassName),
    column('Address', ({ status }) => status?.addresses?.map(({ value }) => value).join(', ')),
    column('Ports', ({ spec }) => distinct(spec?.listeners?.map(({ port, protocol }) => `${port}/${protocol}`))),
  ],
  ...forRouteKinds(route),
  'networkpolicies.networking.k8s.io': [
    column('Applies to', ({ spec }) => selection('pods', spec.podSelector ?? {}), wide),
    column('Restricts', ({ spec }) => spec.policyTypes.join(', ')),
  ],
  'horizontalpodautoscalers.autoscaling': [
    column('Scales', ({ spec }) => spec.scaleTargetRef.name, undefined, ({ metadata, spec: { scaleTargetRef: it } }) =>
      objectLink(kindOfReference(it), { namespace: metadata.namespace, name: it.name })),
    column('Metrics', (object) =>
      metricsOf(object).map(({ name, current, target }) => `${name}: ${current}/${target}`).join(', '), wide),
    column('Replicas', ({ status }) => status?.currentReplicas ?? 0, narrow),
    column('Range', ({ spec }) => spec.maxReplicas, narrow, ({ spec }) => `${spec.minReplicas} to ${spec.maxReplicas}`),
  ],
  [kinds.roles.id]: role,
  [kinds.clusterroles.id]: role,
  [kinds.rolebindings.id]: binding,
  [kinds.clusterrolebindings.id]: binding,
  persistentvolumeclaims: [
    sizeColumn(({ spec, status }) => (status?.capacity ?? spec.resources?.requests)?.storage),
    storageClass,
    linkColumn('Volume', kinds.persistentvolumes, ({ spec }) => spec.volumeName),
  ],
  persistentvolumes: [
    sizeColumn(({ spec }) => spec.capacity?.storage),
    storageClass,
    column('Claim', ({ spec: { claimRef } }) => claimRef && `${claimRef.namespace}/${claimRef.name}`, wide),
    column('Reclaim', ({ spec }) => spec.persistentVolumeReclaimPolicy, narrow),
  ],
  nodes: [
    column('Roles', ({ metadata }) => Object.keys(metadata.labels ?? {})
      .flatMap((label) => /^node-role\.kubernetes\.io\/(.+)/.exec(label)?.[1] ?? []).join(', '), 'minmax(112px, 1fr)'),
    column('Address', ({ status }) => status?.addresses?.[0]?.address, 'minmax(120px, 1fr)'),
    column('Capacity', ({ status: { allocatable: room } = {} }) =>
      room && `${quantity(room.cpu)} CPU, ${bytes(quantity(room.memory))}`, 'minmax(132px, 1fr)'),
    column('Version', ({ status }) => status?.nodeInfo?.kubeletVersion, 'minmax(132px, 1fr)'),
  ],
  events: [
    {
      ...column('Object', ({ involvedObject: { kind = '', name } }) => `${kind}/${name}`, 'minmax(140px, 2.4fr)'),
      cell: ({ involvedObject: it }) => objectLink(kindOfReference(it), it, `${it.kind?.toLowerCase()}/${it.name}`),
      class: 'paragraph',
    },
    { ...column('Message', ({ message }) => message, 'minmax(200px, 4fr)'), essential: true, class: 'paragraph' },
    column('Count', (event) => event.series?.count ?? event.count ?? 1, '68px'),
    { ...timeColumn('Last seen', lastSeen, '96px'), class: 'aside' },
  ],
};

/** Returns the columns that are particular to a kind: those above, or else those that the server has defined. */
export function columnsOf(kind, definitions = []) {
  return columns[kind.id] ?? definitions.flatMap(({ name, priority }, index) => {
    if (priority > 0 || /^(name|age|created at)$/i.test(name)) return [];
    const value = ({ tableCells }) => tableCells?.[index];
    const title = name[0].toUpperCase() + name.slice(1);
    return column(title, value, undefined, (object) => (value(object) === Object(value(object))
      ? JSON.stringify(value(object)) : String(value(object) ?? '')));
  });
}
