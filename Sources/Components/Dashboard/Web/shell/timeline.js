import { explainHistoryError, readHistory } from '../api/history.js';
import { h } from '../core/dom.js';
import { age, clock, timestamp } from '../core/format.js';
import { currentRoute, hrefWith } from '../core/route.js';
import { icon } from '../widgets/icons.js';
import { button } from '../widgets/parts.js';

const seconds = (time) => Math.floor(new Date(time) / 1000);

/** The slider that takes every page to an earlier time. The chosen time is the parameter `at` of the URL. */
export class Timeline {
  #view;
  #isWanted = false;
  #range = null;
  #error = null;
  #dragged = null;
  #timer;

  constructor(view) {
    this.#view = view;
    // The scale must not shift under the pointer.
    const refresh = () => this.isOpen && !document.querySelector('.timeline input:active') && this.#readRange();
    view.every(10_000, refresh);
    addEventListener('hashchange', () => this.#range || refresh(), { signal: view.signal });
    refresh();
  }

  get isOpen() {
    return this.#isWanted || Boolean(currentRoute().query.at);
  }

  /** Opens the slider, or closes it and returns to the present. */
  async toggle() {
    this.#isWanted = !this.isOpen;
    this.#view.redraw();
    clearTimeout(this.#timer);
    [this.#range, this.#dragged] = [null, null];
    if (this.#isWanted) {
      await this.#readRange();
      document.querySelector('.timeline input')?.focus();
    } else if (currentRoute().query.at) location.assign(hrefWith({ at: null }));
  }

  async #readRange() {
    try {
      const { oldest, newest } = await readHistory();
      const max = Math.max(seconds(Date.now()), seconds(newest.time) + 1);
      [this.#range, this.#error] = [{ min: seconds(oldest.time) + 1, max }, null];
    } catch (error) {
      this.#error = error;
    }
    this.#view.drawNow();
  }

  #slide(value) {
    [this.#dragged, this.#isWanted] = [value, true];
    this.#view.drawNow();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#dragged = null;
      location.replace(hrefWith({ at: value < this.#range.max ? timestamp(value * 1000) : null }));
    }, 150);
  }

  describe() {
    if (!this.isOpen) return null;
    const { min, max } = this.#range ?? {};
    const value = this.#dragged ?? (seconds(currentRoute().query.at) || max);
    const isPast = this.#dragged === null ? Boolean(currentRoute().query.at) && value > 0 : value < max;
    const label = isPast ? clock(value * 1000) : 'Now';
    const slider = this.#range && h('input', {
      type: 'range', min, max, value, 'aria-label': 'Time', 'aria-valuetext': label,
      oninput: ({ target }) => this.#slide(target.valueAsNumber),
    });
    return h('div.timeline', { class: isPast && 'past' },
      icon('history'),
      h('p.moment', {}, h('strong', {}, label),
        isPast ? ` ${age(value * 1000)} ago, read-only` : slider && ' Drag to look back'),
      slider ? h('div.track', {}, h('span', {}, clock(min * 1000)), slider, h('span', {}, 'now'))
        : h('p.track', {}, this.#error && explainHistoryError(this.#error)),
      button(isPast ? 'Return to now' : 'Close', () => this.toggle()));
  }
}
