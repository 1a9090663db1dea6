/** @file Sends requests to the dashboard's server, which passes those below `k8s/` on with the user's rights. */

import { queryString } from '../core/route.js';

/** Announces `unauthorized` when the session has ended, and `warning` with the text of a `Warning` header. */
export const clientEvents = new EventTarget();

/** The key to the cookie. Neither is a credential without the other. */
export const sessionKey = {
  get: () => sessionStorage.getItem('session-key'),
  set: (key) => (key ? sessionStorage.setItem('session-key', key) : sessionStorage.removeItem('session-key')),
};

/** A request that failed. Its code is the HTTP status, or 0 if there was no answer. Its causes name fields. */
export class RequestError extends Error {
  constructor(code, text) {
    let status = { message: text };
    try {
      status = JSON.parse(text);
    } catch {
      // Proxies and missing routes answer in plain text.
    }
    super(status?.message || `The server answered with status ${code}.`);
    Object.assign(this, { code, causes: status?.details?.causes });
  }

  /** True if the request did not reach the API server. */
  get isOutage() {
    return this.code === 0 || this.code === 502;
  }
}

/** Sends a request and returns the response. A body that is not a string is sent as JSON. */
export async function send(path, options = {}) {
  const { method = 'GET', query = {}, accept = 'application/json', type = 'application/json', body, signal } = options;
  const headers = { Accept: accept, 'X-Dashboard-Key': options.key ?? sessionKey.get() ?? 'none' };
  if (body !== undefined) headers['Content-Type'] = type;
  const response = await fetch(path + queryString(query), {
    method, headers, signal, cache: 'no-store', body: typeof body === 'string' ? body : JSON.stringify(body),
  }).catch(() => {
    throw new RequestError(0, 'The server does not answer.');
  });
  if (response.status === 401 && path !== 'session') clientEvents.dispatchEvent(new Event('unauthorized'));
  if (!response.ok) throw new RequestError(response.status, await response.text());
  const warning = response.headers.get('Warning');
  // An answer about the past warns of the versions that it lacks.
  if (warning && (method !== 'GET' || query.atRevision || query.history)) {
    const detail = warning.replace(/(^|, )299 - "((?:\\.|[^"\\])*)"/g, '$1$2').replaceAll('\\"', '"');
    clientEvents.dispatchEvent(new CustomEvent('warning', { detail }));
  }
  return response;
}

/** Sends a request to the Kubernetes API and returns the JSON of the answer. */
export async function api(path, options) {
  const response = await send(`k8s${path}`, options);
  return response.json().catch(() => {
    throw new RequestError(0, 'The answer of the server broke off.');
  });
}

/** Returns the API path of a collection, or of one object if it has a name. */
export function pathOf(kind, { namespace, name } = {}) {
  const root = kind.group ? ['apis', kind.group] : ['api'];
  const scope = kind.namespaced && namespace ? ['namespaces', namespace] : [];
  const segments = [...root, kind.version, ...scope, kind.resource, name].filter(Boolean);
  // The browser would resolve such a segment, and so reach another object than the page shows.
  return segments.map((segment) => `/${/^\.\.?$/.test(segment) ? '-' : encodeURIComponent(segment)}`).join('');
}

/** Returns the field selector that demands these values. */
export const fieldsEqual = (fields) =>
  Object.entries(fields).map(([field, value]) => `${field}=${value.replace(/[\\,=]/g, '\\$&')}`).join();

/** Asks the API server whether the user may do something to an object. */
export async function isAllowed(verb, { group, resource }, { namespace, name }, subresource) {
  const spec = { resourceAttributes: { verb, group, resource, subresource, namespace, name } };
  const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec };
  return api('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', { method: 'POST', body })
    .then((review) => review.status.allowed);
}
