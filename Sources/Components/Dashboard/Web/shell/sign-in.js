import { signIn } from '../api/session.js';
import { h, render } from '../core/dom.js';
import { note } from '../widgets/parts.js';

const prompts = {
  local: {
    label: 'Sign-in code', type: 'text', placeholder: 'XXXX-XXXX-XXXX-XXXX',
    hint: [h('code', {}, 'mctl dashboard'), ' printed the code in your terminal.'],
  },
  served: {
    label: 'Bearer token', type: 'password',
    hint: [h('code', {}, 'mctl create token NAME'), ' makes one for a service account.'],
  },
};

/** Shows the form that asks for a code or a token, and calls `onSignedIn` when the server has accepted one. */
export function showSignIn(root, session, firstMessage, onSignedIn) {
  const { label, type, placeholder, hint } = prompts[session.mode];

  async function onsubmit(event) {
    event.preventDefault();
    draw(null, true);
    await signIn(event.target.elements.token.value.trim()).then(onSignedIn, (error) => draw(error.message));
  }

  function draw(message, isBusy = false) {
    render(root, h('main.sign-in', {}, h('form.card', { onsubmit },
      h('img', { src: 'icon.svg', alt: '', width: 40, height: 40 }),
      h('div', {}, h('h1', {}, 'Sign in to Martlet'), h('p.muted', {}, 'You see and change what your rights allow.')),
      message && note('bad', message),
      session.oidc && h('a.button.primary', { href: 'oidc/start' }, 'Sign in with your identity provider'),
      h('label.field', {}, label,
        h('input', { name: 'token', type, placeholder, required: true, autocomplete: 'off', spellcheck: 'false' })),
      h('p.muted', {}, hint),
      h('button.button', { class: !session.oidc && 'primary', disabled: isBusy }, 'Sign in'))));
    root.querySelector('input').focus();
  }

  document.title = 'Sign in · Martlet';
  draw(firstMessage);
}
