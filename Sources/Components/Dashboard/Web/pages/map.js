/** @file The map of the way that a request takes, from Ingress to Service to pod to node. */

import { fateOf } from '../api/history.js';
import { kindOfReference, kinds } from '../api/kinds.js';
import { keyOf } from '../api/live-list.js';
import { Diagnosis, rootsOf } from '../api/why.js';
import { h, render } from '../core/dom.js';
import { count } from '../core/format.js';
import { currentRoute, hrefWith, objectHref } from '../core/route.js';
import { diagnosedHealth, isUnwell, symptomsOf } from '../model/health.js';
import { layOut } from '../model/topology.js';
import { icon } from '../widgets/icons.js';
import { emptyState, objectLink, pageHeader, pendingState, searchField } from '../widgets/parts.js';

/** The columns, with their left and right edges in percent. */
const lanes = [
  { kind: kinds.ingresses, left: 0, right: 17 },
  { kind: kinds.services, left: 23, right: 41 },
  { kind: kinds.pods, left: 48, right: 77 },
  { kind: kinds.nodes, left: 84, right: 100 },
];

const frame = ({ left, right }, { y, height }) =>
  ({ left: `${left}%`, width: `${right - left}%`, top: `${y}px`, height: `${height}px` });

/** Returns the boxes on the paths through one box. */
function pathsThrough(boxes, id) {
  const below = new Set(boxes.filter((box) => box.id === id));
  for (const box of below) box.targets.forEach((target) => below.add(target));
  const leadsThere = (box) => box.id === id || box.targets.some(leadsThere);
  return new Set([...below, ...boxes.filter(leadsThere)]);
}

function caption({ kind, object: { spec } }) {
  if (kind === kinds.ingresses) return spec.rules?.map(({ host }) => host ?? '*').join(', ') ?? '*';
  return kind === kinds.services ? [spec.type, spec.ports?.map(({ port }) => port).join(', ')].join(' ') : null;
}

function groupFrame(group, showsNamespace) {
  const { id, owner, namespace, size, pods } = group;
  const number = size > pods.length ? `${pods.length} of ${count(size, 'pod')}` : count(size, 'pod');
  return h('div.group', { key: id, style: frame(lanes[2], group) },
    h('strong', {}, owner ? objectLink(kindOfReference(owner), { namespace, name: owner.name }) : 'Without owner'),
    h('span.muted', {}, showsNamespace && `${namespace} · `, number));
}

export function showMap(view) {
  const lists = lanes.map(({ kind }) => view.list(kind));
  const presentLists = view.revision && lanes.map(({ kind }) => view.presentList(kind));
  const diagnosis = new Diagnosis(view, { namespace: view.namespace });
  let { filter = '' } = currentRoute().query;
  let pointedAt = null;
  let layout;

  const healthOfBox = ({ kind, object, isUnread }) => (isUnread ? null : diagnosedHealth(kind, object, diagnosis));

  function point(id) {
    pointedAt = id;
    // Removing a box that has the focus gets here in the middle of a drawing.
    queueMicrotask(paint);
  }

  function describeBox(box, lane, isDimmed) {
    const { id, kind, object } = box;
    const health = healthOfBox(box);
    const present = presentLists?.[lane];
    const fate = present?.isComplete && fateOf(object, present.get(keyOf(object)));
    const why = health?.cause && rootsOf(health.cause)[0].message;
    const detail = isUnwell(health) ? health.label : caption(box) ?? (kind !== kinds.pods && health?.label);
    return h('a.box', {
      key: id, href: objectHref(kind, object.metadata), style: frame(lanes[lane], box),
      class: [kind.resource, health?.level, isDimmed && 'dimmed'],
      title: [`${kind.name} ${object.metadata.name}`, health?.label, why].filter(Boolean).join(': '),
      onpointerenter: () => point(id), onpointerleave: () => point(null),
      onfocus: () => point(id), onblur: () => point(null),
    },
    icon(health?.level ?? 'idle'),
    h('span.label', {}, h('span.name', {}, object.metadata.name),
      h('small', {}, (kind !== kinds.pods && why) || detail)),
    fate && h('span.chip', { class: fate }, fate));
  }

  function describeEdge(from, to, lane, isDimmed) {
    const [x1, x2] = [lanes[lane].right, lanes[lane + 1].left];
    const [y1, y2, middle] = [from.y + from.height / 2, to.y + to.height / 2, (x1 + x2) / 2];
    // A pod that is not ready gets no traffic.
    const isIdle = to.kind !== kinds.nodes && healthOfBox(to)?.level !== 'good';
    return h('path', {
      key: `${from.id} ${to.id}`, d: `M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`,
      class: [to.kind === kinds.nodes ? 'placement' : 'traffic', isIdle && 'unused', isDimmed && 'dimmed'],
    });
  }

  function describeMap() {
    const { groups, columns, height } = layout;
    if (!height) return emptyState('Nothing to draw', filter ? 'No name matches the filter.' : 'No pods are here.');
    const lit = pathsThrough(columns.flat(), pointedAt);
    const isDimmed = (...boxes) => lit.size > 0 && !boxes.every((box) => lit.has(box));
    const edges = columns.map((boxes, lane) => boxes.map((from) => from.targets.filter(({ y }) => y !== undefined)
      .map((to) => describeEdge(from, to, lane, isDimmed(from, to)))));
    return h('div.map', {},
      h('div.lanes', {}, lanes.map((lane, index) => h('h2', { style: frame(lane, { y: 0, height: 20 }) },
        lane.kind.title, lists[index].error && ' (not readable)'))),
      h('div.canvas', { style: { height: `${height}px` } },
        // One unit is a percent across and a pixel down, so the edges need no measuring.
        h('svg.edges', { viewBox: '0 0 100 100', preserveAspectRatio: 'none', 'aria-hidden': true }, edges),
        groups.map((group) => groupFrame(group, !view.namespace)),
        columns.map((boxes, lane) => boxes.map((box) => describeBox(box, lane, isDimmed(box))))));
  }

  function onFilter(text) {
    filter = text;
    history.replaceState(null, '', hrefWith({ filter }));
    view.drawNow();
  }

  function paint() {
    const subtitle = layout.isCut
      ? 'Not everything fits. Choose a namespace or filter by name.' : 'The way of a request, from outside to a node';
    render(view.root, pageHeader('Map', subtitle, searchField('Filter', filter, onFilter)),
      h('div.card', {}, pendingState(lists.find(({ isLoading }) => isLoading) ?? lists[2]) ?? describeMap()));
  }

  view.root.classList.add('filling');
  view.draw(() => {
    const [ingresses, services, pods, nodes] = lists.map(({ items }) => items);
    const running = pods.filter(({ status }) => status?.phase !== 'Succeeded');
    layout = layOut({ ingresses, services, pods: running, nodes }, filter.trim().toLowerCase());
    if (!lists.some(({ isLoading }) => isLoading)) {
      diagnosis.update(lists.map(({ kind, items }) => symptomsOf(kind, items)).join(''));
    }
    paint();
  });
}
