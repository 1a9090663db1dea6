import { send } from './client.js';

/** Knows whether the cluster can be reached, and announces `change` when that changes. */
class Connection extends EventTarget {
  #timer;

  /** The time at which the connection broke, or null while it works. */
  brokenSince = null;

  /** Notes that a request did not get through, and tries with growing pauses until one does. */
  reportOutage() {
    if (this.brokenSince) return;
    this.brokenSince = new Date();
    this.dispatchEvent(new Event('change'));
    this.#timer = setTimeout(() => this.retry(), 500);
  }

  async retry(pause = 1000) {
    const isBack = await send('k8s/version', { signal: AbortSignal.timeout(10_000) })
      .then(() => true, (error) => error.code > 0 && error.code < 500);
    clearTimeout(this.#timer);
    if (!this.brokenSince) return;
    if (isBack) {
      this.brokenSince = null;
      this.dispatchEvent(new Event('change'));
    } else this.#timer = setTimeout(() => this.retry(Math.min(pause * 1.5, 10_000)), pause);
  }
}

export const connection = new Connection();
