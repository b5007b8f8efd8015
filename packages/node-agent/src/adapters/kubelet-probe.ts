// Checks whether the kubelet is healthy.
import { get } from 'node:http';
import { createHttpAgent } from '@gardener-inplace/kube-runtime/internal';
import type { KubeletProbe } from '@gardener-inplace/node-update';

const requestMilliseconds = 10_000;

/** Asks the kubelet's health endpoint; only 200 is healthy. */
export const createKubeletProbe = (url = 'http://127.0.0.1:10248/healthz'): KubeletProbe => ({
  check: (signal) =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      // The kubelet is on this host, so the proxy variables are left out.
      const agent = createHttpAgent(url, {});
      const request = get(url, { signal, timeout: requestMilliseconds, agent }, (response) => {
        response.resume();
        resolve({
          healthy: response.statusCode === 200,
          detail: `${url} answered ${response.statusCode ?? 'nothing'}`,
        });
      });
      request.once('timeout', () =>
        request.destroy(new Error(`no answer within ${requestMilliseconds / 1000} s`)),
      );
      request.once('error', (error) =>
        signal.aborted
          ? reject(signal.reason as Error)
          : resolve({ healthy: false, detail: `${url}: ${error.message}` }),
      );
    }),
});
