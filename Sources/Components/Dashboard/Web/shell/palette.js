/** @file The dialog that leads to any page, kind or object. */

import { api, pathOf } from '../api/client.js';
import { allKinds, discoverKinds, gatewayKind, kinds } from '../api/kinds.js';
import { h } from '../core/dom.js';
import { currentRoute, href, objectHref } from '../core/route.js';
import { openDialog } from '../widgets/dialog.js';

const pages = [{ id: '', title: 'Overview' }, { id: 'map', title: 'Map' }];
const metadataType = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';
const [mostObjects, typingPause] = [50, 200];

/** The kinds in which a name is looked for, unless the user names one. Of equal matches, the earlier kind wins. */
const usualKinds = () => [
  kinds.deployments, kinds.statefulsets, kinds.daemonsets, kinds.cronjobs, kinds.services, kinds.ingresses,
  gatewayKind('gateways'), gatewayKind('httproutes'), kinds.nodes, kinds.namespaces, kinds.configmaps, kinds.secrets,
  kinds.persistentvolumeclaims, kinds.serviceaccounts, kinds.jobs, kinds.pods,
].filter(Boolean);

/** Returns the entries of which a name is the text, begins with it or contains it, in that order. */
function ranked(entries, namesOf, text) {
  const tests = [(name) => name === text, (name) => name.startsWith(text), (name) => name.includes(text)];
  return entries.map((entry) => ({ entry, rank: tests.findIndex((test) => namesOf(entry).some(test)) }))
    .filter(({ rank }) => rank >= 0).sort((one, other) => one.rank - other.rank).map(({ entry }) => entry);
}

/** Short names such as `svc` count too. */
const namesOfKind = ({ id, title, name = title, resource = id, shortNames = [] }) =>
  [title.toLowerCase(), name.toLowerCase(), id, resource, ...shortNames];

/** Returns the kinds to search, and the name to look for. A kind may come first, as in `svc web` or `svc/web`. */
function objectQuery(text) {
  const [, first, name] = /^([^ /]+)[ /]+(.*)$/.exec(text) ?? [];
  const kind = first && allKinds().find((candidate) => namesOfKind(candidate).includes(first));
  return kind ? { sources: [kind], name } : { sources: text.length > 1 && !first ? usualKinds() : [], name: text };
}

/** Returns the identities of all objects of a kind, or of those in the chosen namespace if only that is allowed. */
async function readNames(kind, signal) {
  const { namespace } = currentRoute().query;
  const list = (scope) => api(pathOf(kind, scope), { accept: metadataType, signal });
  const { items } = await list({})
    .catch((error) => (error.code === 403 && namespace ? list({ namespace }) : Promise.reject(error)));
  return (items ?? []).map(({ metadata }) => ({ kind, namespace: metadata.namespace, name: metadata.name }));
}

export function openPalette() {
  const { dialog, draw, close } = openDialog('Go to', 'palette');
  const reading = new AbortController();
  /** The identities by kind, which are null while they are read and false if that has failed. */
  const names = new Map();
  let [text, index, failure, timer] = ['', 0, null, null];

  function go({ target }) {
    close();
    location.assign(target);
  }

  async function readMissing() {
    const missing = objectQuery(text).sources.filter((kind) => !names.has(kind));
    for (const kind of missing) names.set(kind, null);
    // They appear together, so that the entries move only once.
    const lists = await Promise.all(missing.map((kind) => readNames(kind, reading.signal).catch(() => false)));
    missing.forEach((kind, position) => names.set(kind, lists[position]));
    update();
  }

  function search() {
    const { sources, name } = objectQuery(text);
    const chosen = currentRoute().query.namespace;
    const isNear = ({ namespace }) => !chosen || namespace === chosen;
    const objects = ranked(sources.flatMap((kind) => names.get(kind) || []), (object) => [object.name], name);
    const near = objects.filter(isNear);
    const far = objects.filter((object) => !isNear(object));
    const places = ranked([...pages, ...allKinds()], namesOfKind, text);
    const begins = (place) => namesOfKind(place).some((word) => word.startsWith(text));
    const entryOf = ({ id, title, group }) => ({ title, detail: group, target: href([id]) });
    return [
      ...places.filter(begins).map(entryOf),
      ...[...near, ...far].slice(0, mostObjects).map((object) => ({
        title: object.name, detail: [object.kind.name, object.namespace].filter(Boolean).join(' in '),
        target: objectHref(object.kind, object),
      })),
      ...places.filter((place) => !begins(place)).map(entryOf),
    ];
  }

  function footnote(entries) {
    const { sources } = objectQuery(text);
    if (sources.some((kind) => (names.get(kind) ?? null) === null)) return 'Searching…';
    const unread = sources.filter((kind) => !names.get(kind)).map(({ title }) => title);
    return [
      !entries.length && 'Nothing has such a name. To search another kind, begin with it, as in “role admin”.',
      unread.length > 0 && `Not searched: ${unread.join(', ')}.`,
      failure && `Only the common kinds are listed: ${failure.message}`,
    ].filter(Boolean).join(' ');
  }

  function update() {
    if (reading.signal.aborted) return;
    const entries = search();
    const oninput = ({ target }) => {
      [text, index] = [target.value.trim().toLowerCase(), 0];
      clearTimeout(timer);
      timer = setTimeout(readMissing, typingPause);
      update();
    };
    const onkeydown = (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (!entries.length || (!step && event.key !== 'Enter')) return;
      event.preventDefault();
      if (!step) return go(entries[index] ?? entries[0]);
      index = (index + step + entries.length) % entries.length;
      update();
    };
    draw(
      h('input', {
        name: 'kind', autofocus: true, autocomplete: 'off', placeholder: 'Search for an object, a kind or a page…',
        spellcheck: 'false', oninput, onkeydown, role: 'combobox', 'aria-label': 'Object, kind or page',
        'aria-expanded': true, 'aria-controls': 'destinations', 'aria-activedescendant': `destination-${index}`,
      }),
      h('ul', { id: 'destinations', role: 'listbox' }, entries.map((entry, position) => h('li', {
        id: `destination-${position}`, role: 'option', 'aria-selected': position === index, onclick: () => go(entry),
      }, h('span', {}, entry.title), h('span.muted', {}, entry.detail)))),
      footnote(entries) && h('p.footnote', { role: 'status' }, footnote(entries)));
    dialog.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  dialog.addEventListener('close', () => reading.abort());
  update();
  discoverKinds().catch((error) => (failure = error)).then(readMissing);
}
