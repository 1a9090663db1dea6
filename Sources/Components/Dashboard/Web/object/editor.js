/** @file Edits the YAML of an object, shows what the server would make of it, and only then applies it. */

import { api, send } from '../api/client.js';
import { h } from '../core/dom.js';
import { checkSyntax, serverDiagnostics } from '../model/positions.js';
import { haveSameIntent, withoutManagedFields, withResourceVersion } from '../model/yaml.js';
import { difference } from '../widgets/code.js';
import { button, note, toast } from '../widgets/parts.js';
import { YamlDialog } from '../widgets/yaml-dialog.js';

export function openEditor({ path, title }) {
  let original;
  const dialog = new YamlDialog(`Edit ${title}`, { load, preview });

  const put = (body, dryRun) =>
    api(path, { method: 'PUT', type: 'application/yaml', body, query: { dryRun, fieldValidation: 'Strict' } })
      .catch((error) => Promise.reject(Object.assign(error, { diagnostics: serverDiagnostics(body, error) })));

  async function load() {
    const object = await api(path);
    const text = await (await send(`k8s${path}`, { accept: 'application/yaml' })).text();
    original = object;
    return withoutManagedFields(text);
  }

  function showConflict(current) {
    dialog.show({
      above: note('bad', h('p', {}, `Someone else has changed ${title} since you began, as shown below.`),
        h('p', {}, 'Nothing of yours was applied. Copy what you want to keep, and start again from their version.')),
      content: difference(original, current),
      buttons: [
        button('Back to my text', () => dialog.edit()),
        button('Start again', dialog.attempt(async () => dialog.reset(await load())), { key: 'again' }),
      ],
    });
  }

  async function preview() {
    checkSyntax(dialog.text);
    const current = await api(path);
    if (!haveSameIntent(original, current)) return showConflict(current);
    // A controller that has only reported a new status is no reason to refuse the edit.
    const text = withResourceVersion(dialog.text, current.metadata.resourceVersion);
    const outcome = await put(text, 'All');
    // Without a subresource for it, the status is written with the rest.
    const differsInStatus = (object) => JSON.stringify(object.status) !== JSON.stringify(current.status);
    if (differsInStatus(original) && differsInStatus(outcome)) return showConflict(current);
    dialog.show({
      above: h('p.muted', {}, 'The server accepts the edit. This is what it changes:'),
      content: difference(current, outcome),
      buttons: [
        button('Back', () => dialog.edit()),
        button('Apply', dialog.attempt(() => apply(text)), { class: 'primary', key: 'apply' }),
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
}
