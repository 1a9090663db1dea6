/** @file The page that answers whether all is well. */

import { kinds } from '../api/kinds.js';
import { Diagnosis } from '../api/why.js';
import { h, render } from '../core/dom.js';
import { count, grouped } from '../core/format.js';
import { href } from '../core/route.js';
import { diagnosedHealth, healthOf, hidesProblems, isUnwell, symptomsOf } from '../model/health.js';
import { causeChains, diagnosisGaps } from '../widgets/causes.js';
import { icon } from '../widgets/icons.js';
import { ObjectTable } from '../widgets/object-table.js';
import { badge, button, card, errorState, loadingState, objectLink, pendingState } from '../widgets/parts.js';
import { roomOf, usageCharts } from '../widgets/usage.js';

const counted = [
  kinds.nodes, kinds.pods, kinds.deployments, kinds.statefulsets, kinds.daemonsets, kinds.services,
  kinds.persistentvolumeclaims,
];

function tile({ kind, items, error, isLoading }, diagnosis, isPast) {
  const healths = items.map((object) => diagnosedHealth(kind, object, diagnosis));
  const unwell = healths.filter(isUnwell);
  const level = unwell.some((health) => health.level === 'bad') ? 'bad' : 'busy';
  let health = { level: 'good', label: 'Healthy' };
  if (isPast && hidesProblems(kind)) health = { level: 'idle', label: 'Not checked' };
  if (unwell.length) health = { level, label: `${grouped(unwell.length)} not ready` };
  if (!items.length) health = { level: 'idle', label: 'None' };
  if (error) health = { level: 'idle', label: error.code === 403 ? 'No access' : 'Unknown' };
  return h('a.card.tile', { href: href([kind.id]) },
    h('h2', {}, kind.title),
    h('strong', {}, error || isLoading ? '–' : grouped(items.length)),
    !isLoading && badge(health));
}

/** Returns the objects that are not ready, leaving out the pods for which a listed workload stands. */
function suspectsIn(lists) {
  const suspects = lists.flatMap(({ kind, items }) =>
    items.filter((object) => isUnwell(healthOf(kind, object))).map((object) => ({ kind, object })));
  const own = suspects.filter(({ kind, object }) => kind !== kinds.pods || !object.metadata.ownerReferences);
  return own.length ? own : suspects;
}

const suspectList = (suspects) => h('ul.plain', {}, suspects.map(({ kind, object }) => h('li', {},
  objectLink(kind, object.metadata, `${kind.name.toLowerCase()}/${object.metadata.name}`),
  object.metadata.namespace && h('span.chip', {}, object.metadata.namespace),
  badge(healthOf(kind, object)))));

/** Returns the level and the headline of the page. */
function verdict(lists, diagnosis, suspects, isPast) {
  const problems = diagnosis.causes?.length;
  if (problems) return ['bad', `${count(problems, 'problem needs', 'problems need')} attention`];
  const subjects = isPast ? ['object was', 'objects were'] : ['object is', 'objects are'];
  if (suspects.length) return ['busy', `${count(suspects.length, ...subjects)} not ready`];
  if (lists.some(({ isLoading }) => isLoading) || !(isPast || diagnosis.causes || diagnosis.error)) {
    return ['idle', 'Checking…'];
  }
  const isPartial = diagnosis.error || diagnosis.unread.length || lists.some(({ error }) => error);
  if (isPast) return ['good', isPartial ? 'All that you can see was ready' : 'Everything was ready'];
  return ['good', isPartial ? 'All that you can see is well' : 'All is well'];
}

export function showOverview(view) {
  const { namespace, revision } = view;
  const lists = counted.map((kind) => view.list(kind));
  const [nodes] = lists;
  const warnings = view.list(kinds.events, { fieldSelector: 'type=Warning' });
  const warningTable = new ObjectTable(kinds.events, ['Count', namespace && 'Namespace']);
  const diagnosis = new Diagnosis(view, { namespace });
  const charts = !revision && (namespace
    ? usageCharts(view, kinds.pods, { namespace }) : usageCharts(view, kinds.nodes, {}, () => roomOf(nodes.items)));
  let limit = 5;

  function showMore() {
    limit += 50;
    view.drawNow();
  }

  view.draw(() => {
    if (lists.every(({ isLoading }) => isLoading)) return render(view.root, loadingState());
    if (lists.every(({ error }) => error)) return render(view.root, h('div.card', {}, errorState(lists[1].error)));
    if (lists.every(({ isComplete, error }) => isComplete || error)) {
      diagnosis.update(`overview ${lists.map(({ kind, items }) => symptomsOf(kind, items))}`);
    }
    const suspects = suspectsIn(lists);
    const [level, headline] = verdict(lists, diagnosis, suspects, Boolean(revision));
    const isExplained = diagnosis.causes?.length > 0;
    const findings = isExplained ? diagnosis.causes : suspects;
    render(view.root,
      h('header.verdict', { class: level }, icon(level), h('div', {},
        h('h1', { 'aria-live': 'polite' }, headline),
        h('p.muted', {}, namespace ? `In the namespace ${namespace}` : 'In the whole cluster'))),
      h('div.tiles', {}, lists.map((list) => tile(list, diagnosis, Boolean(revision)))),
      charts,
      findings.length > 0 && card(isExplained ? 'What is wrong, and why' : 'Not ready',
        (isExplained ? causeChains : suspectList)(findings.slice(0, limit), namespace),
        findings.length > limit
          && h('footer', {}, button(`Show more (${findings.length - limit})`, showMore, { class: 'quiet' }))),
      diagnosisGaps(diagnosis),
      card('Recent warnings', pendingState(warnings) ?? (warnings.items.length
        ? warningTable.show(warnings.items) : h('p.footnote', {}, 'There are no warnings.'))));
  });
}
