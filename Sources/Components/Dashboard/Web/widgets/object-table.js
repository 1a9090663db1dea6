import { kinds } from '../api/kinds.js';
import { keyOf } from '../api/live-list.js';
import { rootsOf } from '../api/why.js';
import { h } from '../core/dom.js';
import { bytes, millicores, quantity } from '../core/format.js';
import { objectHref } from '../core/route.js';
import { ageColumn, columnsOf } from '../model/columns.js';
import { diagnosedHealth } from '../model/health.js';
import { badge } from './parts.js';
import { Table } from './table.js';

const urgency = { bad: 0, busy: 1, good: 2, idle: 3 };

/** On a phone, which has no room for the column of namespaces, they stand below the names. */
const nameColumn = (showsNamespace) => ({
  title: 'Name', essential: true,
  value: ({ object }) => object.metadata.name,
  cell: ({ object: { metadata: { name, namespace } }, href }) => [
    h('a.name', { href: href(), tabindex: -1, title: name }, name),
    showsNamespace && namespace && h('small.place', {}, namespace),
  ],
});

/** Generated names differ only at their end, so the column grows with the longest, up to a limit. */
function nameWidth(objects) {
  const length = objects.reduce((longest, { metadata }) => Math.max(longest, metadata.name.length), 0);
  return `minmax(${Math.min(Math.max(190, 32 + 8 * length), 400)}px, 2fr)`;
}

const reasonColumn = {
  title: 'Reason', width: 'minmax(200px, 1.2fr)', essential: true,
  value: ({ object }) => object.reason,
  cell: ({ object }) => badge({ level: object.type === 'Warning' ? 'bad' : 'idle', label: object.reason }),
};

const namespaceColumn = { title: 'Namespace', class: 'aside', value: ({ object }) => object.metadata.namespace };

/** Returns the columns of CPU and memory. Those of nodes also say which share of the capacity that is. */
const usageColumns = (kind, usage) => [['CPU', 'cpu', millicores, 1000], ['Memory', 'memory', bytes, 1]]
  .map(([title, resource, format, scale]) => ({
    title, width: kind === kinds.nodes ? '132px' : '78px', descends: true,
    value: ({ object }) => usage.of(object)[resource] ?? -1,
    cell({ object }) {
      const [used, room] = [usage.of(object)[resource], quantity(object.status?.allocatable?.[resource]) * scale];
      return used === undefined ? '' : `${format(used)}${room ? ` · ${Math.round((used / room) * 100)}%` : ''}`;
    },
  }));

const statusColumn = {
  title: 'Status', width: 'minmax(164px, 1fr)', essential: true,
  value: ({ health }) => health && `${urgency[health.level]} ${health.label}`,
  cell: ({ health }) => badge(health),
};

const whyColumn = {
  title: 'Why', width: 'minmax(260px, 3fr)',
  value: ({ health }) => health?.cause && rootsOf(health.cause)[0].message,
};

const tick = (label, checked, onChange) => h('input', {
  type: 'checkbox', checked, 'aria-label': label, onchange: ({ target }) => onChange(target.checked),
});

const tickColumn = (selection, objects) => ({
  title: 'Selected', width: '32px', essential: true,
  heading: tick('Select all', objects.every((object) => selection.has(object)), (isOn) => selection.set(objects, isOn)),
  cell: ({ object, toggle }) => tick(`Select ${object.metadata.name}`, selection.has(object), toggle),
});

const fateColumn = {
  title: 'Since then', width: '104px', essential: true,
  value: ({ fate }) => fate,
  cell: ({ fate }) => fate && h('span.chip', { class: fate }, fate),
};

/** A table of the objects of one kind, with their health and the causes of their problems. */
export class ObjectTable {
  #kind;
  #table;
  #omitted;

  /** @param {string[]} omitted The titles of the columns that go without saying. */
  constructor(kind, omitted = []) {
    [this.#kind, this.#omitted] = [kind, omitted];
    this.#table = new Table(kind.title, kind === kinds.events ? { sortedBy: 'Last seen', wraps: true } : {});
  }

  /**
   * Shows objects, and returns the table's element.
   * @param {object} [options] The `diagnosis`, the `usage`, the `selection`, the server's column `definitions`, and in
   *   the past a function `fateOf`.
   */
  show(objects, { diagnosis, usage, selection, definitions, fateOf } = {}) {
    const kind = this.#kind;
    const rows = objects.map((object) => {
      const fate = fateOf?.(object);
      // An object that was created later has no page at the earlier time.
      const href = () => objectHref(kind, object.metadata, fate === 'created' ? { at: null } : {});
      const toggle = selection && (() => selection.set([object], !selection.has(object)));
      const health = diagnosedHealth(kind, object, diagnosis);
      return { key: keyOf(object), object, href, fate, class: fate, health, toggle, isTicking: selection?.isActive };
    });
    const isEvent = kind === kinds.events;
    const own = [...columnsOf(kind, definitions), ...(isEvent ? [] : [ageColumn])].map((column) =>
      ({ ...column, value: ({ object }) => column.value(object), cell: ({ object }) => column.cell(object) }));
    const columns = [
      selection?.isActive && tickColumn(selection, objects),
      isEvent ? reasonColumn : { ...nameColumn(!this.#omitted.includes('Namespace')), width: nameWidth(objects) },
      fateOf && fateColumn,
      kind.namespaced && namespaceColumn,
      rows.some(({ health }) => health) && { ...statusColumn, essential: !fateOf },
      rows.some(({ health }) => health?.cause) && whyColumn,
      ...(usage?.isAvailable ? usageColumns(kind, usage) : []),
      // A node's shares stand in for its capacity.
      ...own.filter(({ title }) => !usage?.isAvailable || title !== 'Capacity'),
    ];
    return this.#table.show(columns.filter((column) => column && !this.#omitted.includes(column.title)), rows);
  }
}
