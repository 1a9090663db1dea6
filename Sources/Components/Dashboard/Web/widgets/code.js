/** @file Shows objects as YAML, and the differences between them. */

import { h } from '../core/dom.js';
import { diffLines, withContext } from '../model/diff.js';
import { concealed, withoutBookkeeping, yamlLines } from '../model/yaml.js';

function highlighted(line) {
  const [, lead, key, rest] = /^([ -]*)([\w./"][\w./"-]*)(:(?: .*)?)$/s.exec(line) ?? [];
  return key ? [lead, h('span.key', {}, key), rest] : line || ' ';
}

export const yamlBlock = (lines) => h('div.code.numbered', { tabindex: 0, role: 'region', 'aria-label': 'YAML' },
  lines.map((line) => h('div', {}, highlighted(line))));

/**
 * Describes the difference between two versions of an object, either of which may be null.
 * @param {boolean} conceals Whether they are Secrets whose values must not show.
 */
export function difference(before, after, conceals = false) {
  const linesOf = (object, earlier) =>
    (object ? yamlLines(withoutBookkeeping(conceals ? concealed(object, earlier) : object)) : []);
  const lines = diffLines(linesOf(before), linesOf(after, before));
  if (lines.every(({ mark }) => mark === ' ')) return h('p.muted.no-difference', {}, 'There is no difference.');
  return h('div.code.diff', { tabindex: 0, role: 'region', 'aria-label': 'Difference' },
    withContext(lines).map((line) => {
      if (!line) return h('div.gap', {}, '  …');
      return h('div', { class: { '+': 'added', '-': 'removed' }[line.mark] }, `${line.mark} ${line.text}`);
    }));
}
