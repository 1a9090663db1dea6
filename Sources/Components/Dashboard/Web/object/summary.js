/** @file The first tab of an object: why it is unwell, what it uses, and its most important fields. */

import { kindOfReference, kinds } from '../api/kinds.js';
import { h, render } from '../core/dom.js';
import { age, count } from '../core/format.js';
import { columnsOf } from '../model/columns.js';
import { conditionsOf, containerHealth } from '../model/health.js';
import { amounts, equations, pairs, probe } from '../model/phrases.js';
import { podQueryOf, podSpecOf } from '../model/relations.js';
import { lastApplied } from '../model/yaml.js';
import { access } from '../summaries/access.js';
import { network } from '../summaries/network.js';
import { storage } from '../summaries/storage.js';
import { workloads } from '../summaries/workloads.js';
import { causeChains, diagnosisGaps } from '../widgets/causes.js';
import { chips, factsOf, fieldTable, lines, moment, read } from '../widgets/fields.js';
import { ObjectTable } from '../widgets/object-table.js';
import { badge, card, facts, loadingState, objectLink, pendingState } from '../widgets/parts.js';
import { limitsOf, requestCharts, roomOf, Usage, usageCharts } from '../widgets/usage.js';

/**
 * What each kind shows beside the columns of its list. `widgets/fields.js` says what a field is.
 * - `facts` are fields by their term.
 * - Each of the `tables` has a `title`, a field for its `rows`, and `columns`. Without rows it is left out, or shows
 *   the text that `otherwise` returns. If it has a `source`, both also get the objects of that `{kind, query}`.
 * - `members` returns the other objects to list, as one or several `{kind, query, test}`. A query without a namespace
 *   looks in all, or in the object's own for a user who may not do that.
 */
const summaries = { ...workloads, ...network, ...storage, ...access };

/** Returns the simple fields of the specification, which stand in for the columns of a kind that has none here. */
const simpleFields = ({ spec }) => pairs(typeof spec === 'object' ? spec : null)
  .filter(([, value]) => typeof value !== 'object').slice(0, 12).map(([key, value]) => [key, String(value)]);

function details(kind, object) {
  const { namespace, creationTimestamp: created, ownerReferences = [], labels, finalizers } = object.metadata;
  const summary = summaries[kind.id];
  const columns = columnsOf(kind).map(({ title, cell }) => [title, cell(object)]);
  return card('Details', facts([
    ...(columns.length || summary ? columns : simpleFields(object)),
    ...factsOf(summary?.facts ?? {}, object),
    ['Selector', podQueryOf(kind, object)?.labelSelector],
    ...ownerReferences.map((owner) =>
      ['Owner', objectLink(kindOfReference(owner), { namespace, name: owner.name }, `${owner.kind} ${owner.name}`)]),
    ['Created', moment(created)],
    ['Labels', chips(equations(labels))],
    ['Finalizers', chips(finalizers)],
  ]));
}

function conditions(object) {
  const entries = conditionsOf(object).map(({ type, status, reason, message, lastTransitionTime }) => {
    const isProblem = /Pressure$|Unavailable$|Fail|^DisruptionTarget/.test(type);
    const lack = /^(Available|AbleToScale|Accepted|Programmed|ResolvedRefs)$/.test(type) ? 'bad' : 'idle';
    const level = { True: isProblem ? 'bad' : 'good', False: isProblem ? 'good' : lack }[status] ?? 'busy';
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
    const { name, image, command = [], args = [], ports, resources, volumeMounts } = container;
    const status = statuses.find((candidate) => candidate.name === name);
    const lastEnd = status?.lastState?.terminated;
    return card(`${spec.containers.includes(container) ? 'Container' : 'Init container'} ${name}`, facts([
      ['State', status && badge(containerHealth(status))],
      ['Image', image],
      ['Command', command.length + args.length > 0 && h('code', {}, [...command, ...args].join(' '))],
      ['Ports', ports?.map(({ containerPort, protocol }) => `${containerPort}/${protocol}`).join(', ')],
      ['Requests', amounts(resources?.requests)],
      ['Limits', amounts(resources?.limits)],
      ...['Startup', 'Readiness', 'Liveness'].map((type) => [type, container[`${type.toLowerCase()}Probe`]])
        .map(([type, check]) => [`${type} probe`, check && probe(check)]),
      ['Mounts', lines(volumeMounts?.map((mount) => `${mount.mountPath} from ${mount.name}`))],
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

/** Returns a function that describes a table of an object. */
function tableOf(view, { title, rows, columns, source, otherwise }) {
  const follow = view.follower();
  return (object) => {
    const list = source && follow(source(object));
    if (list?.error) return card(title, h('p.footnote', {}, `These could not be read: ${list.error.message}`));
    if (list?.isLoading) return card(title, loadingState());
    const found = read(rows, object, list?.items);
    if (found?.length) return fieldTable(title, columns, found, object);
    const text = otherwise?.(object, list?.items);
    return text && card(title, h('p.footnote', {}, text));
  };
}

/** Returns a function that describes the lists of an object's members. Those without any are left out. */
function membersOf(view, subject, members) {
  const shown = new Map();
  return (object) => [members?.(object) || []].flat().map(({ kind, query, test = () => true }) => {
    const omitted = query.namespace ? ['Namespace'] : [];
    if (!shown.has(kind)) shown.set(kind, [view.follower(), view.follower(), new ObjectTable(kind, omitted)]);
    const [follow, followOwn, table] = shown.get(kind);
    const list = follow({ kind, query: { namespace: undefined, ...query } });
    const namespace = object.metadata.namespace ?? view.namespace;
    const isLimited = list.error?.code === 403 && kind.namespaced && !query.namespace && namespace;
    const { items, error } = isLimited ? followOwn({ kind, query: { ...query, namespace } }) : list;
    const objects = items.filter(test);
    if (error) return h('p.footnote', { key: kind.id }, `${kind.title} could not be read.`);
    return [
      objects.length > 0 && card(kind.title, table.show(objects, { diagnosis: subject.diagnosis })),
      isLimited && h('p.footnote', {}, `${kind.title} of other namespaces could not be read.`),
    ];
  });
}

export function showSummary(view, subject) {
  const { kind, identity, diagnosis } = subject;
  const podQuery = podQueryOf(kind, subject.object);
  const pods = podQuery && view.list(kinds.pods, podQuery);
  const podTable = new ObjectTable(kinds.pods, [kind === kinds.nodes ? 'Node' : 'Namespace']);
  const charts = !view.revision && chartsOf(view, subject, podQuery, pods);
  const usage = pods && !view.revision && new Usage(view, kinds.pods, podQuery);
  const tables = (summaries[kind.id]?.tables ?? []).map((table) => tableOf(view, table));
  const members = membersOf(view, subject, summaries[kind.id]?.members);

  view.draw(() => {
    const { object } = subject;
    const annotations = pairs(object.metadata.annotations).filter(([key]) => key !== lastApplied);
    render(view.root,
      diagnosis.causes?.length > 0 && card('What is wrong, and why', causeChains(diagnosis.causes, identity.namespace)),
      diagnosisGaps(diagnosis),
      tables.map((describe) => describe(object)),
      charts,
      pods && card('Pods', pendingState(pods) ?? (pods.items.length
        ? podTable.show(pods.items, { diagnosis, usage }) : h('p.footnote', {}, 'There are no pods.'))),
      members(object),
      data(subject),
      h('div.cards', {},
        details(kind, object), conditions(object), containers(kind, object), texts('Annotations', annotations)));
  });
}
