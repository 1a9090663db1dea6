import { h, render } from '../core/dom.js';
import { concealed, yamlLines } from '../model/yaml.js';
import { yamlBlock } from '../widgets/code.js';
import { button, copy } from '../widgets/parts.js';

/** Shows the tab with the YAML of an object. */
export function showSource(view, subject) {
  view.draw(() => {
    const object = subject.conceals ? concealed(subject.object) : subject.object;
    const lines = yamlLines({ ...object, metadata: { ...object.metadata, managedFields: undefined } });
    render(view.root, h('section.card', {},
      h('header', {},
        h('h2', {}, subject.conceals ? 'The values are hidden' : subject.title),
        button('Copy', () => copy(`${lines.join('\n')}\n`),
          { symbol: 'copy', class: 'quiet', disabled: subject.conceals })),
      yamlBlock(lines)));
  });
}
