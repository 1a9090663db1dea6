/** @file The tab with the logs of a pod, or of all pods of a workload or a Service. */

import { kinds } from '../api/kinds.js';
import { LogReader } from '../api/log-reader.js';
import { element, h, render } from '../core/dom.js';
import { count } from '../core/format.js';
import { podQueryOf } from '../model/relations.js';
import { checkbox, emptyState, errorState, pendingState, searchField } from '../widgets/parts.js';

const [mostSources, mostShown, colourCount] = [30, 1000, 6];
const timeOfDay = new Intl.DateTimeFormat([], { timeStyle: 'medium', hourCycle: 'h23' });

/** Returns the containers that have run, since no other has a log. */
function sourcesOf(pods, previous) {
  return pods.flatMap((pod) => {
    const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
    const statuses = [...initContainerStatuses, ...containerStatuses];
    return statuses.filter(({ state, lastState }) => lastState?.terminated || (!previous && !state?.waiting))
      .map(({ name, restartCount, state }) => ({
        pod, container: name, label: statuses.length > 1 ? `${pod.metadata.name}/${name}` : pod.metadata.name,
        isRunning: Boolean(state?.running), run: `${restartCount} ${Boolean(state?.running)}`,
      }));
  });
}

/** Describes a text with the occurrences of a lower-case search marked. */
function marked(text, search) {
  if (!search) return text;
  const pattern = new RegExp(`(${search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i');
  return text.split(pattern).map((part, index) => (index % 2 ? h('mark', {}, part) : part));
}

export function showLogs(view, subject) {
  const pods = subject.kind !== kinds.pods && view.list(kinds.pods, podQueryOf(subject.kind, subject.object));
  const settings = { search: '', container: '', follows: true, wraps: true, previous: false };
  const colours = new Map();
  let reader = new LogReader(view, false);
  let lines = [];

  function change(changes) {
    Object.assign(settings, changes);
    if ('container' in changes || 'previous' in changes) {
      reader.close();
      [reader, settings.follows] = [new LogReader(view, settings.previous), true];
    }
    view.drawNow();
  }

  // Scrolling up pauses the log, so that the lines hold still while they are read.
  let lastTop = 0;
  const output = element('div.code.log', {
    tabindex: 0, role: 'log', 'aria-label': 'Log', 'aria-live': 'off',
    onscroll() {
      const isAway = output.scrollHeight - output.scrollTop - output.clientHeight > 24;
      if (settings.follows && isAway && output.scrollTop < lastTop) change({ follows: false });
      lastTop = output.scrollTop;
    },
  });

  function describeLine({ number, time, text, source: { label } }, search, showsSource) {
    if (!colours.has(label)) colours.set(label, colours.size % colourCount);
    return h('div', { key: number },
      time && h('time', {}, timeOfDay.format(new Date(`${time.slice(0, 19)}Z`))),
      showsSource && h('span.source', { class: `colour-${colours.get(label)}` }, label),
      h('span.text', {}, marked(text, search)));
  }

  function placeholder(sources) {
    const [error] = reader.errors.values();
    if (error) return errorState(error);
    if (lines.length) return emptyState('No line matches', null, 'search');
    if (sources.length) return emptyState('No output yet', 'New lines appear at once.');
    return emptyState('No log', settings.previous ? 'No container has restarted.' : 'No container has started yet.');
  }

  view.draw(() => {
    const all = sourcesOf(pods ? pods.items : [subject.object], settings.previous);
    const sources = all.filter(({ container }) => !settings.container || container === settings.container);
    const names = [...new Set([settings.container, ...all.map(({ container }) => container)])].filter(Boolean);
    reader.follow(sources.slice(0, mostSources));
    const latest = reader.lines;
    if (settings.follows) lines = [...latest];
    const search = settings.search.toLowerCase();
    const found = lines.filter(({ text }) => text.toLowerCase().includes(search));
    const notes = [
      `${count(found.length, 'line')} from ${count(Math.min(sources.length, mostSources), 'container')}`,
      sources.length > mostSources && `${sources.length - mostSources} more containers are left out`,
      found.length > mostShown && `the last ${mostShown} are shown`,
      !settings.follows && 'paused',
      ...[...reader.errors].slice(0, found.length ? 2 : 0).map(([label, { message }]) => `${label}: ${message}`),
    ];
    output.classList.toggle('wrapped', settings.wraps);
    render(output, found.slice(-mostShown).map((line) => describeLine(line, search, pods || all.length > 1)));
    render(view.root,
      h('div.toolbar', {},
        searchField('Search', settings.search, (text) => change({ search: text })),
        (names.length > 1 || settings.container) && h('select', {
          name: 'container', 'aria-label': 'Container', value: settings.container,
          onchange: ({ target }) => change({ container: target.value }),
        }, ['', ...names.sort()].map((value) => h('option', { value }, value || 'All containers'))),
        checkbox('Follow', settings.follows, (follows) => change({ follows })),
        checkbox('Wrap', settings.wraps, (wraps) => change({ wraps })),
        checkbox('Previous run', settings.previous, (previous) => change({ previous }))),
      h('div.card', {}, (pods && pendingState(pods)) || (found.length ? output : placeholder(sources))),
      h('p.footnote', {}, notes.filter(Boolean).join(' · ')));
    if (settings.follows) output.scrollTop = output.scrollHeight;
  });
}
