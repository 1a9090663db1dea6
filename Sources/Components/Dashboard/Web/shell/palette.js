import { allKinds, discoverKinds } from '../api/kinds.js';
import { h } from '../core/dom.js';
import { href } from '../core/route.js';
import { openDialog } from '../widgets/dialog.js';

const pages = [{ id: '', title: 'Overview' }, { id: 'map', title: 'Map' }];

/** Returns the pages and kinds that match, the best first. Short names such as `svc` count too. */
function search(text) {
  const rank = ({ id, title, shortNames = [] }) => {
    const names = [title.toLowerCase(), id, ...shortNames];
    return [(name) => name === text, (name) => name.startsWith(text), (name) => name.includes(text)]
      .findIndex((test) => names.some(test));
  };
  const entries = [...pages, ...allKinds()];
  return entries.filter((entry) => rank(entry) >= 0).sort((one, other) => rank(one) - rank(other));
}

/** Opens the dialog that leads to any page and any kind of the cluster. */
export function openPalette() {
  const { dialog, draw, close } = openDialog('Go to', 'palette');
  let [text, index, failure] = ['', 0, null];

  function go({ id }) {
    close();
    location.assign(href([id]));
  }

  function update() {
    const entries = search(text);
    const oninput = ({ target }) => {
      [text, index] = [target.value.trim().toLowerCase(), 0];
      update();
    };
    const onkeydown = (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (!entries.length || (!step && event.key !== 'Enter')) return;
      event.preventDefault();
      if (!step) return go(entries[index]);
      index = (index + step + entries.length) % entries.length;
      update();
    };
    draw(
      h('input', {
        name: 'kind', autofocus: true, autocomplete: 'off', placeholder: 'Go to a page or a kind…', oninput, onkeydown,
        role: 'combobox', 'aria-label': 'Page or kind', 'aria-expanded': true, 'aria-controls': 'destinations',
        'aria-activedescendant': `destination-${index}`,
      }),
      h('ul', { id: 'destinations', role: 'listbox' }, entries.map((entry, position) => h('li', {
        id: `destination-${position}`, role: 'option', 'aria-selected': position === index, onclick: () => go(entry),
      }, entry.title, h('span.muted', {}, entry.group)))),
      !entries.length && h('p.footnote', {}, 'No kind has such a name.'),
      failure && h('p.footnote', {}, `Only the common kinds are listed: ${failure.message}`));
    dialog.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  update();
  discoverKinds().catch((error) => (failure = error)).then(update);
}
