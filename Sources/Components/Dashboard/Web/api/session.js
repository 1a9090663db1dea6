/** @file Signs in and out, and shares the session's key between the tabs of this browser. */

import { api, clientEvents, send, sessionKey } from './client.js';

const tabs = new BroadcastChannel(`martlet-session ${new URL('.', location).pathname}`);

/** Announces `key` when another tab has handed over a key. */
export const sessionEvents = new EventTarget();

tabs.onmessage = ({ data: { type, key } }) => {
  if (type === 'ask' && sessionKey.get()) tabs.postMessage({ type: 'answer', key: sessionKey.get() });
  if (type === 'signed-out') clientEvents.dispatchEvent(new Event('unauthorized'));
  if (type === 'signed-in' || (type === 'answer' && !sessionKey.get())) {
    sessionKey.set(key);
    sessionEvents.dispatchEvent(new Event('key'));
  }
};

function adopt(key) {
  sessionKey.set(key);
  tabs.postMessage({ type: 'signed-in', key });
}

function takeMeta(name) {
  const meta = document.querySelector(`meta[name="${name}"]`);
  meta.remove();
  return meta.content;
}

/** Takes what the server wrote into the page after an automatic or an OIDC sign-in, and returns its error, if any. */
export function takeHandover() {
  const [key, error] = [takeMeta('session-key'), takeMeta('sign-in-error')];
  if (key) adopt(key);
  if (key || error) history.replaceState(null, '', './');
  return error;
}

/** Returns `{signedIn, mode, context, namespace, oidc}`. A key that no longer works is forgotten. */
export async function readSession() {
  const session = await (await send('session')).json();
  if (!session.signedIn) sessionKey.set(null);
  return session;
}

export const askOtherTabs = () => tabs.postMessage({ type: 'ask' });

export async function signIn(token) {
  const response = await send('session', { method: 'POST', key: 'none', body: { token } });
  adopt((await response.json()).key);
}

export async function signOut() {
  // Without the key the cookie is worthless, so the session ends even if the server is away.
  await send('session', { method: 'DELETE' }).catch(() => {});
  sessionKey.set(null);
  tabs.postMessage({ type: 'signed-out' });
  location.reload();
}

/** Returns the name of the user, or an empty string if the cluster does not tell. */
export function readUserName() {
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };
  return api('/apis/authentication.k8s.io/v1/selfsubjectreviews', { method: 'POST', body })
    .then((review) => review.status.userInfo.username, () => '');
}
