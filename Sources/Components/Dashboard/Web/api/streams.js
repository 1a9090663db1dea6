import { RequestError, send } from './client.js';

/** The server sends a heartbeat every 15 seconds, so this much silence means that the connection is dead. */
const silenceLimit = 40_000;

/**
 * Reads several long responses through one request, since a browser opens only six connections to a server.
 * @param {{path: string, accept?: string, onLine: function(string), onEnd: function(?RequestError)}[]} streams
 * @returns {Promise} It resolves when all streams have ended or the signal aborts, and rejects if the request breaks.
 */
export async function readStreams(streams, signal) {
  const watchdog = new AbortController();
  let timer;
  const expectMore = () => {
    clearTimeout(timer);
    timer = setTimeout(() => watchdog.abort(), silenceLimit);
  };
  const open = new Set(streams);
  try {
    expectMore();
    const body = streams.map(({ path, accept }) => ({ path, accept }));
    const response = await send('streams', {
      method: 'POST', accept: '*/*', body, signal: AbortSignal.any([signal, watchdog.signal]),
    });
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    while (open.size) {
      const { value } = await reader.read().catch(() => ({}));
      if (value === undefined || signal.aborted) throw new RequestError(0, 'The connection broke.');
      expectMore();
      const lines = (rest + value).split('\n');
      rest = lines.pop();
      for (const line of lines) {
        const [, index, code, text] = /^(\d+)(?:! (\d+))? ?(.*)$/s.exec(line) ?? [];
        if (code) {
          open.delete(streams[index]);
          streams[index].onEnd(code === '200' ? null : new RequestError(Number(code), text));
        } else if (index) streams[index].onLine(text);
      }
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    clearTimeout(timer);
  }
}
