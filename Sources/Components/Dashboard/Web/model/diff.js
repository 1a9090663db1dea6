/** @file Compares texts line by line. */

/** Beyond this many pairs of lines, the differing middle is shown as replaced instead of being searched. */
const largestTable = 4_000_000;

const marked = (mark) => (text) => ({ mark, text });

/** Returns all lines as `{mark, text}`, where the mark is "+", "-" or a space. */
export function diffLines(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return [
    ...before.slice(0, head).map(marked(' ')),
    ...align(before.slice(head, before.length - tail), after.slice(head, after.length - tail)),
    ...before.slice(before.length - tail).map(marked(' ')),
  ];
}

/** Aligns two texts along their longest common subsequence. */
function align(before, after) {
  if (before.length * after.length > largestTable) return [...before.map(marked('-')), ...after.map(marked('+'))];
  const common = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1));
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      common[i][j] = before[i] === after[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  const lines = [];
  let [i, j] = [0, 0];
  while (i < before.length && j < after.length) {
    if (before[i] === after[j]) {
      lines.push({ mark: ' ', text: before[i++] });
      j++;
    } else if (common[i + 1][j] >= common[i][j + 1]) lines.push({ mark: '-', text: before[i++] });
    else lines.push({ mark: '+', text: after[j++] });
  }
  return [...lines, ...before.slice(i).map(marked('-')), ...after.slice(j).map(marked('+'))];
}

/** Keeps the changed lines and their neighbours. Each stretch that is left out becomes one null. */
export function withContext(lines, reach = 3) {
  const isNear = lines.map((_, index) =>
    lines.slice(Math.max(0, index - reach), index + reach + 1).some(({ mark }) => mark !== ' '));
  return lines.flatMap((line, index) => {
    if (isNear[index]) return [line];
    return index === 0 || isNear[index - 1] ? [null] : [];
  });
}
