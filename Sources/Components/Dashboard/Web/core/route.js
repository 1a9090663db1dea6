/** @file Keeps the state of the page in the fragment of its URL: `#/KIND/NAMESPACE/NAME?namespace=…&at=…&tab=…`. */

/** Returns the query string for the parameters that have a value, with its question mark. */
export function queryString(parameters) {
  const text = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return text && `?${text}`;
}

function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/** Returns the segments of the current path and the parameters of its query. */
export function currentRoute() {
  const [path, query] = location.hash.slice(2).split('?');
  return { path: path.split('/').filter(Boolean).map(decode), query: Object.fromEntries(new URLSearchParams(query)) };
}

/** Returns a link within the dashboard that keeps the chosen namespace and time. */
export function href(path, query = {}) {
  const { namespace, at } = currentRoute().query;
  return `#/${path.map(encodeURIComponent).join('/')}${queryString({ namespace, at, ...query })}`;
}

/** Returns the link to the page of an object. */
export const objectHref = (kind, { namespace, name }, query) =>
  href([kind.id, (kind.namespaced && namespace) || '-', name], query);

/** Returns the link to the current page with some parameters changed. */
export function hrefWith(changes) {
  const { path, query } = currentRoute();
  return href(path, { ...query, ...changes });
}
