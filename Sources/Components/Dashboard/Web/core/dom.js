/**
 * @file Describes elements and brings the document in line with the description. Elements that stay are patched, so
 * focus, selection and scrolling outlive live updates. Strings only ever become text.
 */

const svgTags = new Set(['svg', 'path', 'line']);
const rendered = new WeakMap();

class Description {
  constructor(selector, properties, children) {
    Object.assign(this, { selector, properties, children });
  }
}

/**
 * Describes an element. The properties are never optional, so that a value from an object cannot be taken for them.
 * @param {string} selector The tag and its classes, such as `div.card`.
 * @param {object} properties Attributes, `on…` handlers, a `style` object, and a `key` that is unique among siblings.
 * @param {...*} children Descriptions, nodes, text or arrays of these. Null, undefined and booleans are left out.
 */
export const h = (selector, properties, ...children) => new Description(selector, properties, children);

/** Creates an element at once, for code that needs to hold on to it. It takes the same arguments as `h`. */
export const element = (...parts) => patch(null, h(...parts));

/** Makes the children of an element match the descriptions. One that was used the last time costs nothing. */
export function render(parent, ...children) {
  const existing = new Map([...parent.childNodes].map((node) => [rendered.get(node)?.identity, node]));
  const counts = new Map();
  const nodes = children.flat(Infinity).filter(isVisible).map((child) => {
    if (child instanceof Node) return child;
    const name = child instanceof Description ? `${child.selector} ${child.properties.key ?? ''}` : 'text';
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const identity = `${name} ${counts.get(name)}`;
    return patch(existing.get(identity), child, identity);
  });
  const kept = new Set(nodes);
  for (const node of [...parent.childNodes]) if (!kept.has(node)) node.remove();
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

const isVisible = (child) => child != null && child !== '' && typeof child !== 'boolean';

function patch(node, child, identity) {
  if (!(child instanceof Description)) {
    const text = typeof child === 'object' ? JSON.stringify(child) : String(child);
    node ??= document.createTextNode(text);
    if (node.data !== text) node.data = text;
    rendered.set(node, { identity });
    return node;
  }
  if (node && rendered.get(node).description === child) return node;
  const [tag, ...classes] = child.selector.split('.');
  node ??= svgTags.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  const before = rendered.get(node)?.properties ?? {};
  const className = [...classes, child.properties.class].flat().filter(Boolean).join(' ');
  const properties = { ...child.properties, key: undefined, class: className || undefined };
  // The children come first, because a select cannot take a value before it has the option.
  render(node, child.children);
  for (const name in { ...before, ...properties }) {
    if (properties[name] !== before[name] || (name === 'value' && tag === 'select')) set(node, name, properties[name]);
  }
  rendered.set(node, { identity, properties, description: child });
  return node;
}

function set(node, name, value) {
  if (name === 'style') for (const property in value) node.style.setProperty(property, value[property]);
  // A handler that happens to return false would otherwise cancel its event.
  else if (name.startsWith('on')) node[name] = value && ((event) => void value(event));
  else if (name === 'value' || name === 'checked') node[name] = value;
  else if (value == null || (value === false && !name.startsWith('aria-'))) node.removeAttribute(name);
  else node.setAttribute(name, value);
}
