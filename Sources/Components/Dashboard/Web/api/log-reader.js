import { queryString } from '../core/route.js';
import { pathOf } from './client.js';
import { kinds } from './kinds.js';
import { readStreams } from './streams.js';

const mostLines = 5000;
const terminalCodes = /\x1b\[[\d;?]*[a-z]|\r$/gi;

/** Follows the logs of several containers, and merges their lines in the order of time. */
export class LogReader {
  #view;
  #previous;
  #request;
  #followed = '';
  #latest = new Map();
  #lineCount = 0;
  #lines = [];
  #isSorted = true;

  /** The failures, by the label of their source. */
  errors = new Map();

  /** @param {boolean} previous Whether to read the run before the latest restart. */
  constructor(view, previous) {
    [this.#view, this.#previous] = [view, previous];
  }

  /** The latest lines, each as `{number, time, text, source}`. */
  get lines() {
    if (!this.#isSorted) this.#lines.sort((one, other) => (one.time > other.time) - (one.time < other.time));
    this.#isSorted = true;
    return (this.#lines = this.#lines.slice(-mostLines));
  }

  /**
   * Reads from these sources from now on. Lines that were read before stay.
   * @param {{pod: object, container: string, label: string, run: string}[]} sources A new `run` means a restart.
   */
  follow(sources) {
    const followed = sources.map(({ label, run }) => `${label} ${run}`).join();
    if (followed === this.#followed) return;
    this.#followed = followed;
    this.close();
    this.errors.clear();
    if (!sources.length) return;
    this.#request = new AbortController();
    const streams = sources.map((source) => this.#stream(source, Math.max(100, Math.floor(1000 / sources.length))));
    readStreams(streams, AbortSignal.any([this.#request.signal, this.#view.signal])).catch(() => this.#reopenLater());
  }

  close() {
    this.#request?.abort();
  }

  #reopenLater() {
    setTimeout(() => {
      this.#followed = '';
      this.#view.redraw();
    }, 3000);
  }

  #stream(source, tailLines) {
    const { pod, container, label, isRunning } = source;
    // A reopened stream repeats lines, since the server takes only whole seconds.
    const seen = this.#latest.get(label) ?? '';
    const start = seen ? { sinceTime: `${seen.slice(0, 19)}Z`, tailLines: mostLines } : { tailLines };
    const query = { container, timestamps: true, follow: !this.#previous, previous: this.#previous, ...start };
    return {
      path: `${pathOf(kinds.pods, pod.metadata)}/log${queryString(query)}`,
      onLine: (line) => {
        const [, seconds, fraction = '', zone, text = line] =
          /^(\d{4}-[\d-]+T[\d:]+)(?:\.(\d+))?(Z|[+-][\d:]+) ?(.*)$/s.exec(line) ?? [];
        const time = seconds ? `${new Date(seconds + zone).toISOString().slice(0, 20)}${fraction.padEnd(9, '0')}` : '';
        if (time <= seen && seen) return;
        if (time) this.#latest.set(label, time);
        this.#isSorted &&= time >= (this.#lines.at(-1)?.time ?? '');
        this.#lines.push({ number: this.#lineCount++, time, text: text.replace(terminalCodes, ''), source });
        this.#view.redraw();
      },
      onEnd: (error) => {
        if (error) this.errors.set(label, error);
        if (error ? error.code === 0 || error.code >= 500 : isRunning && !this.#previous) this.#reopenLater();
        this.#view.redraw();
      },
    };
  }
}
