/** @file Loads the libraries that only the terminal and the editor need. Each script defines a global variable. */

import { element } from './dom.js';

/** The libraries' styles come first in the document, so that the dashboard's own take precedence. */
const loadStyles = (href) => document.querySelector(`link[href="${href}"]`) ?? new Promise((onload, onerror) =>
  document.head.prepend(element('link', { rel: 'stylesheet', href, onload, onerror })));

/** Loads scripts and style sheets, one after the other. */
export async function loadLibraries(...names) {
  for (const name of names) {
    const { href } = new URL(`libraries/${name}`, document.baseURI);
    try {
      await (name.endsWith('.css') ? loadStyles(href) : import(href));
    } catch {
      throw new Error(`${name} cannot be loaded. Reload the page. If that does not help, this build of Martlet has no `
        + 'terminal and no editor: "swift build" and the first "make up" leave them out, and "make release" adds them.');
    }
  }
}
