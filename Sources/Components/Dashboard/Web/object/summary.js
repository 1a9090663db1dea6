/** @file The first tab of an object: why it is unwell, what it uses, and its most important fields. */

import { kindOfReference, kinds } from '../api/kinds.js';
import { h, render } from '../core/dom.js';
import { age, clock, count } from '../core/format.js';
import { columnsOf } from '../model/columns.js';
import { conditionsOf, containerHealth } from '../model/health.js';
import { podQueryOf, podSpecOf } from '../model/relations.js';
import { lastApplied } from '../model/yaml.js';
import { causeChains, diagnosisGaps } from '../widgets/causes.js';
import { ObjectTable } from '../widgets/object-table.js';
import { badge, card, facts, objectLink, pendingState } from '../widgets/parts.js';
import { limitsOf, requestCharts, roomOf, usageCharts } from '../widgets/usage.js';

const pairs = (map) => Object.entries(map ?? {});
const chips = (texts) => texts?.length > 0 && h('div.chips', {}, texts.map((text) => h('span.chip', {}, text)));
const amounts = (resources) => pairs(resources).map((pair) => pair.join(' ')).join(', ');

/** The facts of some kinds for which a list has no room. */
const furtherFacts = {
  pods: ({ status = {} }) => [['Address', status.podIP], ['Quality of service', status.qosClass]],
  nodes: ({ spec, status: { nodeInfo = {} } = {} }) => [
    ['System', nodeInfo.osImage],
    ['Runtime', nodeInfo.containerRuntimeVersion],
    ['Taints', chips(spec?.taints?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`))],
  ],
  secrets: ({ type }) => [['Type', type]],
  events: ({ type, reason }) => [['Type', type], ['Reason', reason]],
};

/** Returns the simple fields of the specification, which stand in for the columns of a kind that has none here. */
const simpleFields = ({ spec }) => pairs(typeof spec === 'object' ? spec : null)
  .filter(([, value]) => typeof value !== 'object').slice(0, 12).map(([key, value]) => [key, String(value)]);

function details(kind, object) {
  const { namespace, creationTimestamp: created, ownerReferences = [], labels, finalizers } = object.metadata;
  const columns = columnsOf(kind).map(({ title, cell }) => [title, cell(object)]);
  return card('Details', facts([
    ...(columns.length ? columns : simpleFields(object)),
    ...furtherFacts[kind.id]?.(object) ?? [],
    ['Selector', podQueryOf(kind, object)?.labelSelector],
    ...ownerReferences.map((owner) =>
      ['Owner', objectLink(kindOfReference(owner), { namespace, name: owner.name }, `${owner.kind} ${owner.name}`)]),
    ['Created', created && `${clock(created)} (${age(created)} ago)`],
    ['Labels', chips(pairs(labels).map((pair) => pair.join('=')))],
    ['Finalizers', chips(finalizers)],
  ]));
}

function conditions(object) {
  const entries = conditionsOf(object).map(({ type, status, reason, message, lastTransitionTime }) => {
    const isFault = /Pressure$|Unavailable$|Fail|^Disruption/.test(type);
    const level = { True: isFault ? 'bad' : 'good', False: isFault ? 'good' : 'idle' }[status] ?? 'busy';
    return h('li', {}, badge({ level, label: [type, ': ', status] }),
      h('span.muted', {}, age(lastTransitionTime)), (message || reason) && h('p.muted', {}, message || reason));
  });
  return entries.length > 0 && card('Conditions', h('ul.plain', {}, entries));
}

function containers(kind, object) {
  const spec = podSpecOf(kind, object);
  if (!spec) return null;
  const statuses = [...object.status?.initContainerStatuses ?? [], ...object.status?.containerStatuses ?? []];
  return [...spec.initContainers ?? [], ...spec.containers].map((container) => {
    const { name, image, command = [], args = [], ports, resources } = container;
    const status = statuses.find((candidate) => candidate.name === name);
    const lastEnd = status?.lastState?.terminated;
    return card(`${spec.containers.includes(container) ? 'Container' : 'Init container'} ${name}`, facts([
      ['State', status && badge(containerHealth(status))],
      ['Image', image],
      ['Command', command.length + args.length > 0 && h('code', {}, [...command, ...args].join(' '))],
      ['Ports', ports?.map(({ containerPort, protocol }) => `${containerPort}/${protocol}`).join(', ')],
      ['Requests', amounts(resources?.requests)],
      ['Limits', amounts(resources?.limits)],
      ['Last exit', lastEnd && `${lastEnd.reason}, status ${lastEnd.exitCode}, ${age(lastEnd.finishedAt)} ago`],
    ]));
  });
}

function decoded(base64) {
  const octets = Uint8Array.from(atob(base64 ?? ''), (character) => character.charCodeAt(0));
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(octets);
  } catch {
    return `${count(octets.length, 'byte')} of binary data`;
  }
}

const texts = (title, entries) => entries.length > 0 && card(title, h('ul.plain', {},
  entries.map(([key, value]) => h('li', { key }, h('span.muted', {}, key), h('pre.value', {}, value)))));

function data({ kind, object, conceals }) {
  const encoded = (map) => pairs(map).map(([key, value]) => [key, conceals ? '••••••••' : decoded(value)]);
  if (kind === kinds.secrets) return texts('Data', encoded(object.data));
  return kind === kinds.configmaps && texts('Data', [...pairs(object.data), ...encoded(object.binaryData)]);
}

function chartsOf(view, subject, podQuery, pods) {
  const { kind, identity } = subject;
  if (kind === kinds.nodes) return usageCharts(view, kind, identity, () => roomOf([subject.object]));
  if (kind === kinds.pods) return usageCharts(view, kind, identity, () => limitsOf([subject.object]));
  if (kind === kinds.namespaces) return usageCharts(view, kinds.pods, { namespace: identity.name });
  const isRoute = kind.group === 'gateway.networking.k8s.io' && ['httproutes', 'grpcroutes'].includes(kind.resource);
  if (kind === kinds.ingresses || isRoute) return requestCharts(view, kind, identity);
  return podQuery && usageCharts(view, kinds.pods, podQuery, () => limitsOf(pods.items));
}

export function showSummary(view, subject) {
  const { kind, identity, diagnosis } = subject;
  const podQuery = podQueryOf(kind, subject.object);
  const pods = podQuery && view.list(kinds.pods, podQuery);
  const podTable = new ObjectTable(kinds.pods, [kind === kinds.nodes ? 'Node' : 'Namespace']);
  const charts = !view.revision && chartsOf(view, subject, podQuery, pods);

  view.draw(() => {
    const { object } = subject;
    const annotations = pairs(object.metadata.annotations).filter(([key]) => key !== lastApplied);
    render(view.root,
      diagnosis.causes?.length > 0 && card('What is wrong, and why', causeChains(diagnosis.causes, identity.namespace)),
      diagnosisGaps(diagnosis),
      charts,
      pods && card('Pods', pendingState(pods)
        ?? (pods.items.length ? podTable.show(pods.items, { diagnosis }) : h('p.footnote', {}, 'There are no pods.'))),
      data(subject),
      h('div.cards', {},
        details(kind, object), conditions(object), containers(kind, object), texts('Annotations', annotations)));
  });
}
