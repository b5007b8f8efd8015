import { expect, it } from '@jest/globals';
import type { ClusterObjects } from '../../src/pools/cluster-objects.js';
import { describeMissingForPlan } from '../../src/pools/missing-objects.js';
import { poolFixture } from '../landscape/pools.js';
import { plainNode, plainPool } from '../plain-pools/plain-cluster.js';

const nothing: ClusterObjects = { deployments: [], machineSets: [], machines: [], nodes: [] };
const { deployment, oldSet, machines, nodes } = poolFixture('gpu', 'Auto', 2);
const shoot = { deployments: [deployment], machineSets: [oldSet], machines, nodes };
const inPlacePools = [plainPool('edge')];
const plainNodes = [plainNode('edge-1', plainPool('edge'), 'outdated')];

it.each<{ files: string; objects: Partial<ClusterObjects>; note: string | undefined }>([
  { files: 'all objects of a Shoot', objects: shoot, note: undefined },
  {
    files: 'only the nodes of a Shoot',
    objects: { nodes },
    note: 'the files contain no MachineDeployment',
  },
  {
    files: 'a Shoot without MachineSets',
    objects: { ...shoot, machineSets: [] },
    note: 'the files contain no MachineSet',
  },
  {
    files: 'a Shoot without one of its nodes',
    objects: { ...shoot, nodes: nodes.slice(1) },
    note: 'the files contain no Node for gpu-1, so these machines count as unavailable',
  },
  {
    files: 'an InPlacePool with nodes',
    objects: { inPlacePools, nodes: plainNodes },
    note: undefined,
  },
  { files: 'only an InPlacePool', objects: { inPlacePools }, note: 'the files contain no Node' },
  {
    files: 'only the nodes of an InPlacePool',
    objects: { nodes: plainNodes },
    note: 'the files contain no InPlacePool',
  },
])('says what a plan lacks in files with $files', ({ objects, note }) => {
  const firstSentence = describeMissingForPlan({ ...nothing, ...objects })?.split('. ')[0];
  expect(firstSentence).toBe(note);
});
