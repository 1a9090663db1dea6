/** @file Reads the past of the cluster, which only Martlet keeps. */

import { api, pathOf } from './client.js';

/** Returns the `oldest` and `newest` revision that can be read, and under `at` the one of a time. */
export const readHistory = (time) => api('/martlet/history', { query: { time } });

/** Returns the latest changes of an object, oldest first. */
export async function readChanges(kind, identity) {
  // Another server would ignore the parameter and answer with the object.
  await readHistory();
  return api(pathOf(kind, identity), { query: { history: true, limit: 500 } });
}

/** Returns what has become of an object of the past: "deleted", "changed" or null. */
export function fateOf(past, present) {
  if (!present) return 'deleted';
  return present.metadata.resourceVersion === past.metadata.resourceVersion ? null : 'changed';
}

/** Returns a sentence for the user about a failure to read the past. */
export function explainHistoryError({ code, message }) {
  if (code === 404) return 'This cluster keeps no history. Only Martlet does, unless that is switched off.';
  if (code === 403) return 'You may not read this history. The roles admin and edit may, in their namespace.';
  if (code === 410) return 'The history does not reach back that far. Choose a later time.';
  return message;
}
