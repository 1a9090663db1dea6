import { element, h, render } from '../core/dom.js';
import { iconButton } from './parts.js';

/**
 * Opens a modal dialog, which is removed when it closes. It returns the `dialog` and the functions `draw` and `close`.
 * @param {function(): boolean} mayClose Is asked before the user's wish to close it is granted.
 */
export function openDialog(title, className, mayClose = () => true) {
  const close = () => dialog.open && mayClose() && dialog.close();
  const dialog = element('dialog', {
    class: className, 'aria-label': title,
    oncancel: (event) => mayClose() || event.preventDefault(),
    onmousedown: ({ target }) => target === dialog && close(),
    onclose() {
      removeEventListener('hashchange', close);
      dialog.remove();
    },
  });
  addEventListener('hashchange', close);
  document.body.append(dialog);
  let isShown = false;
  function draw(...content) {
    render(dialog, h('header', {}, h('h2', {}, title), iconButton('close', 'Close', close)), content);
    if (!isShown) dialog.showModal();
    isShown = true;
  }
  return { dialog, draw, close };
}
