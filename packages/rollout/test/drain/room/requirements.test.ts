import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { readRequirements, trimToSchedulingFields } from '../../../src/drain/room/requirements.js';

const podWith = (spec: object): Pod => ({ spec: { containers: [], ...spec } });
const container = (cpu: string) => ({ resources: { requests: { cpu } } });
const sidecar = (cpu: string) => ({ ...container(cpu), restartPolicy: 'Always' });

describe('the CPU request of a pod', () => {
  it.each([
    {
      rule: 'is the sum of its containers',
      spec: { containers: [container('1'), container('500m')] },
      milliCpus: 1500,
    },
    { rule: 'is rounded up', spec: { containers: [container('1001u')] }, milliCpus: 2 },
    { rule: 'can be 0', spec: { containers: [container('0')] }, milliCpus: 0 },
    {
      rule: 'is the limit if the request is missing',
      spec: { containers: [{ resources: { limits: { cpu: 2 } } }] },
      milliCpus: 2000,
    },
    {
      rule: 'ignores a limit beside a request',
      spec: { containers: [{ resources: { requests: { cpu: 1 }, limits: { cpu: 2 } } }] },
      milliCpus: 1000,
    },
    {
      rule: 'is that of the largest init container, if that needs more than the containers',
      spec: { initContainers: [container('3'), container('2')], containers: [container('1')] },
      milliCpus: 3000,
    },
    {
      rule: 'ignores an init container that needs less than the containers',
      spec: { initContainers: [container('1')], containers: [container('2')] },
      milliCpus: 2000,
    },
    {
      rule: 'adds a sidecar to the containers',
      spec: { initContainers: [sidecar('1')], containers: [container('2')] },
      milliCpus: 3000,
    },
    {
      rule: 'adds a sidecar to a later init container',
      spec: { initContainers: [sidecar('1'), container('2')] },
      milliCpus: 3000,
    },
    {
      rule: 'does not add a sidecar to an earlier init container',
      spec: { initContainers: [container('2'), sidecar('1')] },
      milliCpus: 2000,
    },
    {
      rule: 'is the pod-level request plus the overhead',
      spec: { containers: [container('1')], ...container('2'), overhead: { cpu: '100m' } },
      milliCpus: 2100,
    },
  ])('$rule', ({ spec, milliCpus }) => {
    expect(readRequirements(podWith(spec))?.requests.get('cpu')).toBe(milliCpus);
  });
});

describe('the host ports of a pod', () => {
  const port80 = { hostPort: 80, protocol: 'TCP', hostIP: '0.0.0.0' };

  it.each([
    {
      rule: 'default to TCP on all addresses',
      spec: { containers: [{ ports: [{ hostPort: 80 }] }] },
      hostPorts: [port80],
    },
    {
      rule: 'keep their protocol and address',
      spec: { containers: [{ ports: [{ hostPort: 53, protocol: 'UDP', hostIP: '10.0.0.1' }] }] },
      hostPorts: [{ hostPort: 53, protocol: 'UDP', hostIP: '10.0.0.1' }],
    },
    {
      rule: 'do not include a container port',
      spec: { containers: [{ ports: [{ containerPort: 80 }] }] },
      hostPorts: [],
    },
    {
      rule: 'include a container port on the host network',
      spec: { hostNetwork: true, containers: [{ ports: [{ containerPort: 80 }] }] },
      hostPorts: [port80],
    },
    {
      rule: 'include those of a sidecar',
      spec: { initContainers: [{ restartPolicy: 'Always', ports: [{ hostPort: 80 }] }] },
      hostPorts: [port80],
    },
    {
      rule: 'do not include those of another init container',
      spec: { initContainers: [{ ports: [{ hostPort: 80 }] }] },
      hostPorts: [],
    },
  ])('$rule', ({ spec, hostPorts }) => {
    expect(readRequirements(podWith(spec))?.hostPorts).toEqual(hostPorts);
  });
});

describe('the requirements of a pod', () => {
  it.each([
    { rule: 'its containers are missing', spec: { containers: undefined } },
    { rule: 'a request is not a quantity', spec: { containers: [container('plenty')] } },
    { rule: 'a request is negative', spec: { containers: [container('-1')] } },
    { rule: 'a spread has no key', spec: { topologySpreadConstraints: [{ maxSkew: 1 }] } },
  ])('are unknown if $rule', ({ spec }) => {
    expect(readRequirements(podWith(spec))).toBeUndefined();
  });
});

describe('the fields that a cache keeps', () => {
  it('have one container for all, and no empty lists', () => {
    const pod = podWith({ containers: [container('1'), container('2')] });
    expect(trimToSchedulingFields(pod, undefined)).toEqual({
      containers: [{ resources: { requests: { cpu: '3000m' } } }],
    });
  });

  it('add the anti-affinity to the affinity that is kept anyway', () => {
    const podAntiAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }],
    };
    const pod = podWith({ affinity: { podAntiAffinity } });
    expect(trimToSchedulingFields(pod, { nodeAffinity: {} })).toMatchObject({
      affinity: { nodeAffinity: {}, podAntiAffinity },
    });
  });
});
