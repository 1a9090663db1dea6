/** @file Edits the YAML of an object, shows what the server would make of it, and only then applies it. */

import { api, send } from '../api/client.js';
import { element, h } from '../core/dom.js';
import { haveSameIntent, withoutManagedFields, withResourceVersion } from '../model/yaml.js';
import { difference } from '../widgets/code.js';
import { openDialog } from '../widgets/dialog.js';
import { button, loadingState, note, toast } from '../widgets/parts.js';
import { failureNote } from './actions.js';

export function openEditor({ path, title }) {
  const area = element('textarea.code', { name: 'yaml', 'aria-label': 'YAML', spellcheck: 'false', wrap: 'off' });
  let original = null;
  const mayClose = () => !original || area.value === original.text || confirm('Discard your edit?');
  const { dialog, draw, close } = openDialog(`Edit ${title}`, 'editor', mayClose);

  const put = (body, dryRun) =>
    api(path, { method: 'PUT', type: 'application/yaml', body, query: { dryRun, fieldValidation: 'Strict' } });

  /** Draws one step. The text area is only hidden during the others, so that it keeps its cursor and undo stack. */
  function show({ above, content, buttons }) {
    area.hidden = Boolean(content) || !original;
    draw(h('div.content', {}, above, content, area), h('footer', {}, button('Cancel', close), buttons));
    (area.hidden ? dialog.querySelector('footer button:last-child') : area).focus();
  }

  /** Returns a handler that runs a step once at a time, and goes back to the text if it fails. */
  let isBusy = false;
  const attempt = (step) => async () => {
    if (isBusy) return;
    isBusy = true;
    await step().catch((error) => edit(failureNote(error)));
    isBusy = false;
  };

  function edit(above) {
    show({ above, buttons: original && button('Preview', attempt(preview), { class: 'primary', key: 'preview' }) });
  }

  async function load() {
    const object = await api(path);
    area.value = withoutManagedFields(await (await send(`k8s${path}`, { accept: 'application/yaml' })).text());
    original = { object, text: area.value };
    area.setSelectionRange(0, 0);
    edit();
  }

  function showConflict(current) {
    show({
      above: note('bad', h('p', {}, `Someone else has changed ${title} since you began, as shown below.`),
        h('p', {}, 'Nothing of yours was applied. Copy what you want to keep, and start again from their version.')),
      content: difference(original.object, current),
      buttons: [button('Back to my text', () => edit()), button('Start again', attempt(load), { key: 'again' })],
    });
  }

  /** Puts the cursor on the line that the server could not parse, and keeps only that part of its message. */
  function pointAtSyntaxError(error) {
    const [, number, problem] = /yaml: line (\d+): (.*?)(?: \(\w+[ .]*\))?$/.exec(error.message) ?? [];
    if (!number) throw error;
    const lines = area.value.split('\n').slice(0, number);
    const end = lines.join('\n').length;
    area.setSelectionRange(end - lines.at(-1).length, end);
    throw new Error(`This is not valid YAML, at or before the selected line ${number}: ${problem}`);
  }

  async function preview() {
    const current = await api(path);
    if (!haveSameIntent(original.object, current)) return showConflict(current);
    // A controller that has only reported a new status is no reason to refuse the edit.
    const text = withResourceVersion(area.value, current.metadata.resourceVersion);
    const outcome = await put(text, 'All').catch(pointAtSyntaxError);
    // Without a subresource for it, the status is written with the rest.
    const differsInStatus = (object) => JSON.stringify(object.status) !== JSON.stringify(current.status);
    if (differsInStatus(original.object) && differsInStatus(outcome)) return showConflict(current);
    show({
      above: h('p.muted', {}, 'The server accepts the edit. This is what it changes:'),
      content: difference(current, outcome),
      buttons: [
        button('Back', () => edit()),
        button('Apply', attempt(() => apply(text)), { class: 'primary', key: 'apply' }),
      ],
    });
  }

  async function apply(text) {
    try {
      await put(text);
    } catch (error) {
      if (error.code !== 409) throw error;
      toast(`${title} has changed since the preview, so nothing was applied.`, 'bad');
      return preview();
    }
    dialog.close();
    toast(`${title} is changed.`);
  }

  area.addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
    if (key === 'Enter' && (ctrlKey || metaKey)) attempt(preview)();
  });
  show({ content: loadingState() });
  attempt(load)();
}
