/** @file Scales, restarts and deletes. Each is first tried as a dry run, whose outcome the user sees and confirms. */

import { api } from '../api/client.js';
import { readHistory } from '../api/history.js';
import { kinds } from '../api/kinds.js';
import { h } from '../core/dom.js';
import { count, timestamp } from '../core/format.js';
import { href } from '../core/route.js';
import { intentOf } from '../model/yaml.js';
import { difference } from '../widgets/code.js';
import { openDialog } from '../widgets/dialog.js';
import { button, command, loadingState, note, toast } from '../widgets/parts.js';

/** Describes a failure to change an object. Only a request that was cut off may have had an effect. */
export const failureNote = ({ message, isOutage }) => note('bad', h('p', {}, message),
  h('p', {}, isOutage ? 'Look at the object before you try again.' : 'Nothing was changed.'));

/**
 * Opens a dialog that previews a change and applies it. It returns a function that previews it again.
 * @param {object} action Its `title` and `verb`, a function that describes its `form`, and the asynchronous functions
 *   `preview`, which describes the outcome, and `apply`. It cannot be applied while `isReady` returns false.
 */
function confirmAction({ title, verb, form, preview, apply, isReady = () => true, isDangerous }) {
  const { draw, close } = openDialog(title);
  let [outcome, error, isBusy, attempts] = [loadingState(), null, true, 0];

  async function onsubmit(event) {
    event.preventDefault();
    isBusy = true;
    update();
    await apply().then(close, (failure) => (error = failure));
    isBusy = false;
    update();
  }

  function update() {
    draw(h('form', { onsubmit },
      h('div.content', {}, form(), error ? failureNote(error) : outcome),
      h('footer', {},
        button('Cancel', close),
        h('button.button.primary', { class: isDangerous && 'danger', disabled: isBusy || !outcome || !isReady() },
          verb))));
  }

  async function refresh() {
    const attempt = ++attempts;
    isBusy = true;
    update();
    const result = await preview().then((content) => [content, null], (failure) => [null, failure]);
    if (attempt !== attempts) return;
    [outcome, error, isBusy] = [...result, false];
    update();
  }

  refresh();
  return { refresh, update };
}

const patch = (path, body, dryRun) =>
  api(path, { method: 'PATCH', type: 'application/merge-patch+json', body, query: { dryRun } });

export function openScale(subject) {
  const path = `${subject.path}/scale`;
  const initial = subject.object.spec?.replicas ?? 1;
  let replicas = initial;
  const isReady = () => Number.isInteger(replicas) && replicas >= 0;
  const oninput = ({ target }) => {
    replicas = target.valueAsNumber;
    refresh();
  };
  const { refresh } = confirmAction({
    title: `Scale ${subject.title}`,
    verb: 'Scale',
    isReady,
    form: () => h('label.field', {}, 'Replicas',
      h('input', { name: 'replicas', type: 'number', min: 0, value: initial, autofocus: true, oninput })),
    async preview() {
      if (!isReady()) return h('p.muted', {}, 'Enter a whole number that is not negative.');
      const scales = await Promise.all([api(path), patch(path, { spec: { replicas } }, 'All')]);
      return difference(...scales.map(({ metadata: { name }, spec }) =>
        ({ metadata: { name }, spec: { replicas: spec?.replicas ?? 0 } })));
    },
    async apply() {
      await patch(path, { spec: { replicas } });
      toast(`${subject.title} is scaled to ${count(replicas, 'replica')}.`);
    },
  });
}

export function openRestart(subject) {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': timestamp(Date.now()) };
  const body = { spec: { template: { metadata: { annotations } } } };
  confirmAction({
    title: `Restart ${subject.title}`,
    verb: 'Restart',
    form: () => h('p', {}, 'Its pods are replaced by new ones, as its update strategy says.'),
    preview: async () => difference(intentOf(subject.object), intentOf(await patch(subject.path, body, 'All'))),
    async apply() {
      await patch(subject.path, body);
      toast(`${subject.title} is restarting.`);
    },
  });
}

/** What is lost with an object of some kinds. For these, the user must type the name. */
const losses = {
  namespaces: 'Everything in the namespace is deleted with it.',
  nodes: 'Its pods are deleted with it.',
  persistentvolumeclaims: 'The data of its volume may be lost for good.',
  persistentvolumes: 'Its data may be lost for good.',
  'customresourcedefinitions.apiextensions.k8s.io': 'All objects of this kind are deleted with it.',
};

export function openDelete(subject) {
  const { kind, object, identity: { namespace, name } } = subject;
  // The precondition spares an object that has taken the name in the meantime.
  const options = {
    apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background',
    preconditions: { uid: object.metadata.uid },
  };
  const remove = (dryRun) => api(subject.path, { method: 'DELETE', body: { ...options, dryRun } });
  const loss = losses[kind.id];
  let typed = '';
  const oninput = ({ target }) => {
    typed = target.value;
    update();
  };
  const { update } = confirmAction({
    title: `Delete ${subject.title}`,
    verb: 'Delete',
    isDangerous: true,
    isReady: () => !loss || typed === name,
    form: () => [
      h('p', {}, `This deletes ${subject.title}${namespace ? ` in ${namespace}` : ''}`,
        kind === kinds.pods ? '.' : ', and the objects that it owns.'),
      loss && [note('bad', loss), h('label.field', {}, `Type ${name} to confirm`,
        h('input', { name: 'confirmation', autofocus: true, autocomplete: 'off', oninput }))],
    ],
    async preview() {
      const [hasHistory] = await Promise.all([readHistory().then(() => true, () => false), remove(['All'])]);
      return [
        difference(intentOf(object), null, subject.conceals),
        subject.controller && h('p.muted', {}, `Its ${subject.controller.kind} makes a new one if it needs it.`),
        hasHistory && !loss && !subject.controller
          && [h('p.muted', {}, 'To bring it back afterwards:'), command(subject.undoCommand)],
      ];
    },
    async apply() {
      await remove();
      toast(`${subject.title} is being deleted.`);
      location.assign(href([kind.id]));
    },
  });
}
