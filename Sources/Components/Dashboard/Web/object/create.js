/** @file Creates objects from YAML, after showing what the server would make of it. */

import { api, pathOf } from '../api/client.js';
import { discoverKinds, kindOfReference, kinds } from '../api/kinds.js';
import { h } from '../core/dom.js';
import { count } from '../core/format.js';
import { objectHref } from '../core/route.js';
import { exampleOf, manifestsIn } from '../model/manifests.js';
import { checkSyntax, serverDiagnostics } from '../model/positions.js';
import { intentOf } from '../model/yaml.js';
import { difference } from '../widgets/code.js';
import { button, note, toast } from '../widgets/parts.js';
import { YamlDialog } from '../widgets/yaml-dialog.js';

/** Returns the manifests of a text, each with its known `kind`, its `namespace` and a `title`. */
async function resolve(text, usualNamespace) {
  checkSyntax(text);
  const manifests = manifestsIn(text);
  if (!manifests.length) throw new Error('There is no manifest.');
  if (!manifests.every(kindOfReference)) await discoverKinds();
  return manifests.map((manifest, index) => {
    const { apiVersion, kind: kindName, name = '', namespace = usualNamespace } = manifest;
    if (!apiVersion || !kindName) throw new Error(`Document ${index + 1} needs an apiVersion and a kind.`);
    const kind = kindOfReference(manifest);
    if (!kind) throw new Error(`The cluster has no kind ${kindName} in ${apiVersion}.`);
    const title = `${kindName} ${name}${kind.namespaced ? ` in ${namespace}` : ''}`;
    return { ...manifest, kind, version: apiVersion.split('/').at(-1), namespace, title };
  });
}

function post({ kind, version, namespace, text, firstLine, title }, dryRun) {
  const query = { dryRun, fieldValidation: 'Strict' };
  const options = { method: 'POST', type: 'application/yaml', body: text, query };
  return api(pathOf({ ...kind, version }, { namespace }), options).catch((error) => {
    error.diagnostics = serverDiagnostics(text, error)
      .map(({ line, message }) => ({ line: firstLine + line, message }));
    error.message = `${title}: ${error.message}`;
    throw error;
  });
}

/** Describes the outcome of a dry run. An object in a namespace that is created with it cannot have one. */
async function previewOf(manifest, earlier) {
  const { kind, namespace, title } = manifest;
  const isEarly = kind.namespaced && earlier.some((it) => it.kind === kinds.namespaces && it.name === namespace);
  if (isEarly) return [h('h3', {}, title), h('p.muted', {}, 'It is checked once its namespace exists.')];
  const { metadata: { uid, creationTimestamp, ...metadata }, ...rest } = intentOf(await post(manifest, 'All'));
  return [h('h3', {}, title), difference(null, { ...rest, metadata }, kind === kinds.secrets)];
}

export function openCreate(kind, namespace = 'default') {
  const hint = `Change the example, or paste manifests of any kinds. Those without a namespace go to ${namespace}.`;
  const dialog = new YamlDialog('Create', { load: () => exampleOf(kind, namespace), preview, hint });

  async function preview() {
    const manifests = await resolve(dialog.text, namespace);
    const content = [];
    for (const [index, manifest] of manifests.entries()) {
      content.push(await previewOf(manifest, manifests.slice(0, index)));
    }
    dialog.show({
      above: h('p.muted', {}, `The server would create ${count(manifests.length, 'object')}:`),
      content,
      buttons: [
        button('Back', () => dialog.edit()),
        button('Create', dialog.attempt(() => create(manifests)), { class: 'primary', key: 'create' }),
      ],
    });
  }

  async function create(manifests) {
    const created = [];
    let failure;
    try {
      while (dialog.isOpen && created.length < manifests.length) created.push(await post(manifests[created.length]));
    } catch (error) {
      if (!created.length) throw error;
      failure = error;
    }
    const done = manifests.slice(0, created.length).map(({ title }) => title).join(', ');
    if (!dialog.isOpen) return toast(`Created before you cancelled: ${done}.`, 'bad');
    if (failure) {
      dialog.replace(manifests.slice(created.length).map(({ text }) => text).join('---\n'));
      const progress = h('p', {}, `Created so far: ${done}. The rest is below.`);
      return dialog.edit(note('bad', h('p', {}, failure.message), progress));
    }
    dialog.close();
    toast(created.length > 1 ? `${created.length} objects are created.` : `${manifests[0].title} is created.`);
    const index = Math.max(0, manifests.findIndex((manifest) => manifest.kind === kind));
    location.assign(objectHref(manifests[index].kind, created[index].metadata));
  }
}
