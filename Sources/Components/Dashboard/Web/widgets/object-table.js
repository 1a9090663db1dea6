import { kinds } from '../api/kinds.js';
import { keyOf } from '../api/live-list.js';
import { rootsOf } from '../api/why.js';
import { h } from '../core/dom.js';
import { objectHref } from '../core/route.js';
import { ageColumn, columnsOf } from '../model/columns.js';
import { diagnosedHealth } from '../model/health.js';
import { badge } from './parts.js';
import { Table } from './table.js';

const urgency = { bad: 0, busy: 1, good: 2, idle: 3 };

const nameColumn = {
  title: 'Name', essential: true,
  value: ({ object }) => object.metadata.name,
  cell: ({ object: { metadata: { name } }, href }) => h('a.name', { href: href(), tabindex: -1, title: name }, name),
};

/** Generated names differ only at their end, so the column grows with the longest, up to a limit. */
function nameWidth(objects) {
  const length = objects.reduce((longest, { metadata }) => Math.max(longest, metadata.name.length), 0);
  return `minmax(${Math.min(Math.max(190, 32 + 8 * length), 400)}px, 2fr)`;
}

const reasonColumn = {
  title: 'Reason', width: 'minmax(160px, 1.2fr)', essential: true,
  value: ({ object }) => object.reason,
  cell: ({ object }) => badge({ level: object.type === 'Warning' ? 'bad' : 'idle', label: object.reason }),
};

const namespaceColumn = { title: 'Namespace', value: ({ object }) => object.metadata.namespace };

const statusColumn = {
  title: 'Status', width: 'minmax(164px, 1fr)', essential: true,
  value: ({ health }) => health && `${urgency[health.level]} ${health.label}`,
  cell: ({ health }) => badge(health),
};

const whyColumn = {
  title: 'Why', width: 'minmax(160px, 3fr)',
  value: ({ health }) => health?.cause && rootsOf(health.cause)[0].message,
};

const fateColumn = {
  title: 'Since then', width: '104px', essential: true,
  value: ({ fate }) => fate,
  cell: ({ fate }) => fate && h('span.chip', { class: fate }, fate),
};

/** A table of the objects of one kind, with their health and the causes of their faults. */
export class ObjectTable {
  #kind;
  #table;
  #omitted;

  /** @param {string[]} omitted The titles of the columns that go without saying. */
  constructor(kind, omitted = []) {
    [this.#kind, this.#omitted] = [kind, omitted];
    this.#table = new Table(kind.title, kind === kinds.events ? 'Last seen' : undefined);
  }

  /**
   * Shows objects, and returns the table's element.
   * @param {object} [options] The `diagnosis`, the server's column `definitions`, and in the past a function `fateOf`.
   */
  show(objects, { diagnosis, definitions, fateOf } = {}) {
    const kind = this.#kind;
    const rows = objects.map((object) => {
      const fate = fateOf?.(object);
      // An object that was created later has no page at the earlier time.
      const href = () => objectHref(kind, object.metadata, fate === 'created' ? { at: null } : {});
      return { key: keyOf(object), object, href, fate, class: fate, health: diagnosedHealth(kind, object, diagnosis) };
    });
    const isEvent = kind === kinds.events;
    const own = [...columnsOf(kind, definitions), ...(isEvent ? [] : [ageColumn])].map((column) =>
      ({ ...column, value: ({ object }) => column.value(object), cell: ({ object }) => column.cell(object) }));
    const columns = [
      isEvent ? reasonColumn : { ...nameColumn, width: nameWidth(objects) },
      fateOf && fateColumn,
      kind.namespaced && namespaceColumn,
      rows.some(({ health }) => health) && { ...statusColumn, essential: !fateOf },
      rows.some(({ health }) => health?.cause) && whyColumn,
      ...own,
    ];
    return this.#table.show(columns.filter((column) => column && !this.#omitted.includes(column.title)), rows);
  }
}
