/** @file The tab with a shell in a container of a pod. */

import { startShell } from '../api/shell.js';
import { element, h, render } from '../core/dom.js';
import { loadLibraries } from '../core/libraries.js';
import { button, checkbox, emptyState } from '../widgets/parts.js';

/** A browser cannot slow a WebSocket down, so output is dropped while this many bytes wait to be shown. */
const mostWaiting = 4 << 20;

function runningContainers({ status = {} }) {
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = status;
  return [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses]
    .filter(({ state }) => state?.running).map(({ name }) => name);
}

/** All tabs share one terminal, since xterm.js 5.3 fails to dispose of one that draws on a canvas. */
const screen = element('div.screen', {});
let terminal;

function makeTerminal() {
  const { fontFamily, color: foreground, backgroundColor: background } = getComputedStyle(screen);
  const made = new Terminal({ fontFamily, fontSize: 13, scrollback: 5000, theme: { foreground, background } });
  const fitting = new FitAddon.FitAddon();
  // The usual renderer writes style elements, which the content security policy forbids.
  made.loadAddon(new CanvasAddon.CanvasAddon());
  made.loadAddon(fitting);
  made.attachCustomKeyEventHandler(({ key, shiftKey }) => !(key === 'Escape' && shiftKey));
  made.open(screen);
  new ResizeObserver(() => requestAnimationFrame(() => screen.isConnected && fitting.fit())).observe(screen);
  return made;
}

export function showTerminal(view, subject) {
  let container = subject.object.metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  let [shell, note, isRead] = [null, '', false];
  let listeners = [];
  let waiting = 0;

  function onOutput(bytes) {
    if (waiting > mostWaiting) return;
    waiting += bytes.length;
    terminal.write(bytes, () => (waiting -= bytes.length));
  }

  function onEnd(sentence) {
    shell?.close();
    [shell, note] = [null, sentence];
    view.drawNow();
  }

  async function connect() {
    await loadLibraries('xterm.css', 'xterm.js', 'xterm-canvas.js', 'xterm-fit.js');
    if (view.signal.aborted || shell) return;
    const { namespace, name: pod } = subject.identity;
    shell = startShell({ namespace, pod, container }, { onOpen: () => shell.resize(terminal), onOutput, onEnd });
    view.drawNow();
    terminal ??= makeTerminal();
    if (!listeners.length) {
      listeners = [terminal.onData((text) => shell?.write(text)), terminal.onResize((size) => shell?.resize(size))];
    }
    terminal.reset();
    terminal.options.screenReaderMode = isRead;
    terminal.focus();
  }

  function setReading(isOn) {
    isRead = isOn;
    if (terminal) terminal.options.screenReaderMode = isOn;
  }

  view.signal.addEventListener('abort', () => {
    shell?.close();
    for (const listener of listeners) listener.dispose();
  });
  view.draw(() => {
    const running = runningContainers(subject.object);
    if (!shell && !running.includes(container)) [container] = running;
    const placeholder = running.length ? emptyState('No shell is open', 'It ends when you leave this tab.')
      : emptyState('No container runs', 'mctl debug can start a copy of the pod with a shell.');
    render(view.root,
      h('div.toolbar', {},
        running.length > 1 && h('select', {
          name: 'container', 'aria-label': 'Container', value: container, disabled: Boolean(shell),
          onchange: ({ target }) => (container = target.value),
        }, running.map((value) => h('option', { value }, value))),
        shell ? button('Close the shell', () => onEnd('The shell is closed.'), { key: 'shell' })
          : button('Open a shell', () => connect().catch(({ message }) => onEnd(message)),
            { key: 'shell', class: 'primary', disabled: !container }),
        checkbox('Screen reader', isRead, setReading)),
      h('div.card', {}, shell || listeners.length ? screen : placeholder),
      h('p.footnote', { role: 'status' }, shell ? `A shell in ${container}. Shift Esc leaves the terminal.` : note));
  });
}
