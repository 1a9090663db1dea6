import { send } from './client.js';

const shortestPause = 3000;
const longestPause = 20_000;

/** Returns the ends of the chains that begin at a cause. */
export const rootsOf = (cause) => (cause.causes.length ? cause.causes.flatMap(rootsOf) : [cause]);

/** The findings of `mctl why` for one view. Each question costs the server several lists, so it asks sparingly. */
export class Diagnosis {
  #view;
  #query;
  #symptoms = null;
  #restsFrom = -Infinity;
  #isAsking = false;
  #timer;
  #index = new Map();

  /** The chains of causes, or null before the first answer. */
  causes = null;
  unread = [];
  error = null;

  /** @param {{namespace?: string, object?: string}} query What to examine. Without either, it is the whole cluster. */
  constructor(view, query) {
    [this.#view, this.#query] = [view, query];
  }

  /**
   * Asks again if the symptoms have changed or the answer is old. Views call it whenever they draw.
   * @param {string} symptoms Any text that changes with what is wrong. If it is empty, there is nothing to explain.
   */
  update(symptoms) {
    if (this.#view.revision || this.#isAsking || document.hidden) return;
    if (!symptoms) return this.#accept({ causes: null }, symptoms);
    const pause = symptoms === this.#symptoms && !this.error?.isOutage ? longestPause : shortestPause;
    const wait = this.#restsFrom + pause - performance.now();
    clearTimeout(this.#timer);
    if (wait > 0) this.#timer = setTimeout(this.#view.redraw, wait);
    else this.#ask(symptoms);
  }

  /** Returns the link of a chain that is about an object. One pod stands for the others of its owner. */
  about(kind, { metadata: { namespace, name, generateName } }) {
    const find = (type, suffix) => this.#index.get(`${namespace ?? ''} ${type.toLowerCase()}/${suffix}`);
    const sibling = kind.id === 'pods' && generateName ? find('pod', generateName) : undefined;
    return find(kind.name, name) ?? find(`${kind.name}.${kind.group}`, name) ?? sibling;
  }

  async #ask(symptoms) {
    this.#isAsking = true;
    const start = performance.now();
    try {
      const response = await send('why', { query: this.#query, signal: this.#view.signal });
      this.#accept(await response.json(), symptoms);
    } catch (error) {
      if (error.code !== 429) [this.error, this.#symptoms] = [error, symptoms];
      else this.#symptoms = null;
    }
    // A cluster that takes long to examine gets a longer rest.
    [this.#isAsking, this.#restsFrom] = [false, performance.now() + 2 * (performance.now() - start)];
    this.#view.redraw();
  }

  #accept({ causes, unread = [] }, symptoms) {
    [this.causes, this.unread, this.error, this.#symptoms] = [causes, unread, null, symptoms];
    this.#index.clear();
    const visit = (cause) => {
      const key = `${cause.namespace ?? ''} ${cause.object}`;
      if (!this.#index.has(key)) this.#index.set(key, cause);
      if (cause.object.startsWith('pod/')) this.#index.set(key.replace(/(?<=-)\w+$/, ''), cause);
      cause.causes.forEach(visit);
    };
    causes?.forEach(visit);
  }
}
