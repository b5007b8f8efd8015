import type Http from 'node:http';
import { announce, settings } from './channel.js';
import { holdTime } from './time.js';

type Listener = (response: Http.IncomingMessage) => void;

/**
 * Reports the agent's requests, and sends them one at a time so that there is a crash point between
 * any two.
 */
export function observeRequests(): void {
  // Loaded here because the supervisor does not need it.
  const http = process.getBuiltinModule('node:http');
  const { request } = http;
  let previous = Promise.resolve();

  const observed = (options: Http.RequestOptions, listener?: Listener): Http.ClientRequest => {
    if (options.host !== '127.0.0.1' || !settings.ports.includes(Number(options.port))) {
      throw new Error(`${options.host}:${options.port} is not a server of this case`);
    }
    const outgoing = request(options, listener);
    const isWatch = outgoing.path.includes('watch=');
    const verb = isWatch ? 'WATCH' : outgoing.method;
    const args = [outgoing.path.replace(/\?.*/, '')];
    outgoing.prependOnceListener('response', ({ statusCode = 0 }) => {
      const isRefused = statusCode >= 300;
      announce({
        when: 'after',
        verb: isRefused ? `failed-${verb}` : verb,
        args,
        changesNothing: isRefused || outgoing.method === 'GET',
      });
    });
    const turn = previous;
    previous = new Promise<void>((resolve) => {
      outgoing.once('close', resolve);
      if (isWatch) outgoing.once('response', () => resolve());
    }).then(holdTime());
    const end = outgoing.end.bind(outgoing);
    const send = async (body: unknown): Promise<void> => {
      await turn;
      announce({ when: 'before', verb, args });
      end(body);
    };
    return Object.assign(outgoing, {
      end: (body: unknown) => {
        void send(body);
        return outgoing;
      },
    });
  };

  Object.assign(http, {
    request: observed,
    get: (url: string, options: Http.RequestOptions, listener: Listener) => {
      const { hostname, port, pathname } = new URL(url);
      return observed(
        { ...options, host: hostname, port, path: pathname, timeout: undefined },
        listener,
      ).end();
    },
  });
}
