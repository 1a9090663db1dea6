/** @file Finds the lines of a YAML text that an error is about. It needs the library js-yaml. */

const resourceField = /\b(?:cpu|memory|storage): +["']?([^"',}#]+)/g;
const quantityForm = /^[\d.]+([numkMGTPE]|[KMGTPE]i|[eE]\d+)?$/;

const hasBadQuantity = (row) => [...row.matchAll(resourceField)].some(([, value]) => !quantityForm.test(value.trim()));

/** Returns the tree of a document's nodes, each with its `line` from 0, its `value` and its `children`. */
function outline(text) {
  const open = [{ children: [] }];
  function listener(event, { line, result }) {
    if (event === 'open') return open.push({ line, children: [] });
    const node = { ...open.pop(), value: result };
    // The parser tries each value as the first key of a mapping, and so meets it twice.
    const [only] = node.children;
    open.at(-1).children.push(node.children.length === 1 && only.value === result ? only : node);
  }
  jsyaml.load(text, { listener, json: true });
  return open[0].children[0];
}

/** Returns the line of the innermost node on a path such as `.spec.ports[0].name`, or undefined if there is none. */
function lineOn(path, { value, children }) {
  const isList = Array.isArray(value);
  // Go's decoder leaves the indexes out.
  if (isList && children.length === 1 && path.startsWith('.')) return lineOn(path, children[0]);
  for (let index = 0; index < children.length; index += isList ? 1 : 2) {
    const name = isList ? index : children[index].value;
    const step = [`.${name}`, `[${name}]`].find((it) => path.startsWith(it) && /^($|[.[])/.test(path.slice(it.length)));
    const inner = children[isList ? index : index + 1];
    if (step) return (inner && lineOn(path.slice(step.length), inner)) ?? children[index].line;
  }
  return undefined;
}

/** Returns the lines of the values of a type in a field, whose path has neither indexes nor the keys of maps. */
function linesOfType(type, steps, { value, children, line }) {
  if (!steps.length && typeof value === type) return [line];
  const isMember = (index) => index % 2 && (!steps.length || children[index - 1].value === steps[0]);
  if (Array.isArray(value)) return children.flatMap((child) => linesOfType(type, steps, child));
  return children.filter((_, index) => isMember(index)).flatMap((child) => linesOfType(type, steps.slice(1), child));
}

/** Returns the `field` and the `message` of each error that the API server has named, and the `type` that is wrong. */
function fieldDiagnostics({ message, causes = [] }) {
  const strict = [...message.matchAll(/(?:unknown|duplicate) field "([^"]+)"/g)];
  const mistyped = [...message.matchAll(/cannot unmarshal (\w+) into Go struct field \w*\.(\S+) of type \S+/g)];
  return [
    ...causes,
    ...strict.map(([text, field]) => ({ field, message: text })),
    ...mistyped.map(([text, type, field]) => ({ field, message: text, type: type === 'bool' ? 'boolean' : type })),
  ];
}

/** Returns the `line`, from 0, and the `message` of the first error in the syntax of a text, in a list. */
export function syntaxDiagnostics(text) {
  try {
    jsyaml.loadAll(text);
    return [];
  } catch ({ mark, reason }) {
    return mark ? [{ line: mark.line, message: reason }] : [];
  }
}

/** Throws an error with `diagnostics` unless a text is valid YAML. */
export function checkSyntax(text) {
  const diagnostics = syntaxDiagnostics(text);
  if (!diagnostics.length) return;
  throw Object.assign(new Error(`This is not valid YAML: ${diagnostics[0].message}`), { diagnostics });
}

/** Returns the `line` and the `message` of each error for which the API server has refused a document. */
export function serverDiagnostics(text, error) {
  if (syntaxDiagnostics(text).length || jsyaml.loadAll(text).length !== 1) return [];
  // The server does not say which quantity it cannot read.
  if (error.message.includes('quantities must match')) {
    const message = 'This is no quantity. Write one such as 250m, 512Mi or 1G.';
    return text.split('\n').flatMap((row, line) => (hasBadQuantity(row) ? { line, message } : []));
  }
  const root = outline(text);
  return fieldDiagnostics(error).flatMap(({ field = '', message, type }) => {
    const exact = type ? linesOfType(type, field.split('.'), root) : [];
    const lines = exact.length ? exact : [lineOn(`.${field}`, root) ?? []].flat();
    return lines.map((line) => ({ line, message }));
  });
}
