import { describe, expect, it } from '@jest/globals';
import {
  type ChangeHandlers,
  createKubeClient,
  createLeaderElector,
  createManualClock,
  type RequestFacts,
} from '../src/index.js';
import { kubeconfig } from './support/access.js';
import { createLeaseServer } from './support/in-memory-lease.js';
import { page, play } from './support/play-informer.js';
import { node, type Node, nodes } from './support/resources.js';

class Recorder implements ChangeHandlers<Node> {
  readonly calls: string[] = [];
  added() {
    this.calls.push('added');
  }
  updated() {
    this.calls.push('updated');
  }
  deleted() {
    this.calls.push('deleted');
  }
}

describe('an instance of a class', () => {
  it('receives the changes of an informer', async () => {
    const { informer, clock, current } = await play([page('10', node('a'))]);
    const recorder = new Recorder();
    informer.onChange(recorder);
    current().send({ type: 'MODIFIED', object: node('a', '11') });
    current().send({ type: 'DELETED', object: node('a', '12') });
    await clock.advance(0);
    expect(recorder.calls).toEqual(['added', 'updated', 'deleted']);
  });

  it('keeps its second subscription when the first one ends', async () => {
    const { informer, clock, current } = await play([page('10')]);
    const recorder = new Recorder();
    const unsubscribe = informer.onChange(recorder);
    informer.onChange(recorder);
    unsubscribe();
    current().send({ type: 'ADDED', object: node('a', '11') });
    await clock.advance(0);
    expect(recorder.calls).toEqual(['added']);
  });

  it('receives the requests and warnings of a client', async () => {
    class Options {
      readonly userAgent = 'spec/1';
      readonly calls: unknown[] = [];
      async fetch() {
        return new Response('{}', { headers: { Warning: '299 - "deprecated"' } });
      }
      onRequest({ code }: RequestFacts) {
        this.calls.push(code);
      }
      onWarning(text: string) {
        this.calls.push(text);
      }
    }
    const options = new Options();
    const client = await createKubeClient(options);
    await client.get(nodes, { name: 'a' });
    await client.close();
    expect(options.calls).toEqual([200, 'deprecated']);
  });

  it('gives a client its kubeconfig through a getter', async () => {
    class Options {
      readonly userAgent = 'spec/1';
      readonly env = { KUBECONFIG: '/nowhere', KUBERNETES_SERVICE_HOST: '' };
      get kubeconfig() {
        return kubeconfig('https://api.test', {});
      }
    }
    const client = await createKubeClient(new Options());
    await expect(client.close()).resolves.toBeUndefined();
  });

  it('names the Lease of an elector through a getter', async () => {
    const server = createLeaseServer();
    class Options {
      readonly client = server.client();
      readonly clock = createManualClock();
      readonly namespace = 'garden';
      get name() {
        return 'spec';
      }
    }
    await createLeaderElector(new Options()).run(async () => {}, new AbortController().signal);
    expect(server.current()?.metadata?.name).toBe('spec');
  });
});
