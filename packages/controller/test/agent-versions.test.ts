import { marks, type Node } from '@gardener-inplace/api';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { AgentVersions } from '../src/machines/agent-secrets.js';

const secret = {
  metadata: { annotations: { [marks.secretChecksum]: 'current' } },
  data: {
    'osc.yaml': btoa(
      JSON.stringify({
        spec: { inPlaceUpdates: { kubelet: '1.36.2', operatingSystemVersion: '1592.4.0' } },
      }),
    ),
  },
};
const versions = 'kubelet 1.36.2, OS 1592.4.0';
const candidate = { [marks.candidate]: 'true' };

it.each([
  ['a waiting node has applied another one', 'former', candidate, [versions, versions, versions]],
  ['an updated node has applied it', 'current', {}, [versions, versions, versions]],
  ['a waiting node has applied it', 'current', candidate, [undefined, undefined, versions]],
])(
  "names the versions in the agents' Secret after 0, 9 and 10 minutes if %s",
  async (_, applied, labels, expected) => {
    let minutes = 0;
    const clock = { ...systemClock, monotonic: () => minutes * 60_000 };
    const secrets = new AgentVersions({ get: async () => secret as never }, clock);
    const node: Node = {
      metadata: { name: 'a', labels, annotations: { [marks.appliedChecksum]: applied } },
    };
    const versions = [];
    for (minutes of [0, 9, 10]) {
      versions.push(await secrets.read({ namespace: 'kube-system', name: 'agents' }, [node]));
    }
    expect(versions).toEqual(expected);
  },
);
