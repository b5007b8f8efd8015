import { get as getPlain } from 'node:http';
import { get as getSecure } from 'node:https';
import type { RegistryProbe } from '../ports.js';
import { messageOf } from '../problems/problem.js';

const timeout = 2000;

/** One GET without credentials. Redirects are not followed, and the body is not read. */
export const registryProbe: RegistryProbe = {
  probe: (url, authorities, signal) =>
    new Promise<undefined>((resolve, reject) => {
      const get = new URL(url).protocol === 'http:' ? getPlain : getSecure;
      const trust = authorities.length > 0 && { ca: authorities.map((pem) => Buffer.from(pem)) };
      const request = get(url, { signal, agent: false, ...trust }, (response) => {
        resolve(undefined);
        response.destroy();
      });
      const timer = setTimeout(() => request.destroy(new Error(`no answer within ${timeout / 1000} s`)), timeout);
      request.on('error', reject).once('close', () => clearTimeout(timer));
    }).catch((error: unknown) => {
      signal.throwIfAborted();
      return messageOf(error);
    }),
};
