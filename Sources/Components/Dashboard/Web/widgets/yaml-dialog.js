import { element, h } from '../core/dom.js';
import { loadLibraries } from '../core/libraries.js';
import { syntaxDiagnostics } from '../model/positions.js';
import { openDialog } from './dialog.js';
import { button, failureNote, loadingState } from './parts.js';

/** Text that is being typed is rarely valid, so its syntax is checked only after a pause. */
const typingPause = 700;

/** A dialog that alternates between an editor of YAML and a preview of what the text would bring about. */
export class YamlDialog {
  #dialog;
  #frame = element('div.yaml-editor', {});
  #editor;
  #original = '';
  #marks = [];
  #isBusy = false;
  #hint;
  #preview;

  /**
   * @param {function(): (string|Promise<string>)} options.load Returns the first text.
   * @param {function(): Promise} options.preview Calls `show`. Its error may have `diagnostics`, each with a
   *   `line` from 0.
   * @param {string} [options.hint] The sentence above the editor.
   */
  constructor(title, { load, preview, hint }) {
    [this.#hint, this.#preview] = [hint, this.attempt(preview)];
    this.#dialog = openDialog(title, 'editor', () => this.text === this.#original || confirm('Discard your text?'));
    this.show({ content: loadingState() });
    this.attempt(async () => {
      await loadLibraries('codemirror.css', 'codemirror.js', 'codemirror-yaml.js', 'js-yaml.js');
      this.reset(await load());
    })();
  }

  get text() {
    return this.#editor?.getValue() ?? '';
  }

  get isOpen() {
    return this.#dialog.dialog.open;
  }

  /** Goes to the editor with a new text, which may be discarded without a question. */
  reset(text) {
    this.#editor ??= this.#makeEditor();
    this.replace(text);
    this.#original = this.text;
    this.#editor.clearHistory();
    this.edit();
  }

  replace(text) {
    this.#editor.setValue(text);
  }

  /** Returns a handler that runs a step once at a time, and goes back to the text if it fails. */
  attempt(step) {
    return async () => {
      if (this.#isBusy) return;
      this.#isBusy = true;
      await step().catch((error) => this.edit(failureNote(error), error.diagnostics));
      this.#isBusy = false;
    };
  }

  /** Goes to the editor, with the cursor at the first error. */
  edit(above = this.#hint && h('p.muted', {}, this.#hint), diagnostics = []) {
    const buttons = this.#editor && button('Preview', this.#preview, { class: 'primary', key: 'preview' });
    this.show({ above, buttons });
    if (!this.#editor) return;
    this.#editor.refresh();
    this.#mark(diagnostics);
    if (diagnostics.length) this.#editor.setCursor(diagnostics[0].line);
    this.#editor.scrollIntoView(null, 80);
    this.#editor.focus();
  }

  /** Draws one step. The editor is only hidden during the others, so that it keeps its cursor and undo stack. */
  show({ above, content, buttons }) {
    const { dialog, draw, close } = this.#dialog;
    this.#frame.hidden = Boolean(content) || !this.#editor;
    draw(h('div.content', {}, above, content, this.#frame), h('footer', {}, button('Cancel', close), buttons));
    dialog.querySelector('footer button:last-child').focus();
  }

  close() {
    this.#dialog.dialog.close();
  }

  #makeEditor() {
    const editor = CodeMirror(this.#frame, {
      mode: 'yaml', lineNumbers: true, screenReaderLabel: 'YAML', inputStyle: 'textarea',
      // YAML forbids tabs in the indentation.
      extraKeys: {
        Tab: 'indentMore', 'Shift-Tab': 'indentLess', 'Ctrl-Enter': this.#preview, 'Cmd-Enter': this.#preview,
      },
    });
    let timer;
    editor.on('change', () => {
      clearTimeout(timer);
      const marks = this.#marks;
      // The server's answer may have marked other lines meanwhile.
      timer = setTimeout(() => marks === this.#marks && this.#mark(syntaxDiagnostics(this.text)), typingPause);
    });
    return editor;
  }

  #mark(diagnostics) {
    const editor = this.#editor;
    for (const widget of this.#marks) {
      editor.removeLineClass(widget.line, 'background', 'invalid-line');
      widget.clear();
    }
    this.#marks = diagnostics.map(({ line, message }) => {
      const handle = editor.addLineClass(Math.min(line, editor.lastLine()), 'background', 'invalid-line');
      return editor.addLineWidget(handle, element('div.diagnostic', {}, message));
    });
  }
}
