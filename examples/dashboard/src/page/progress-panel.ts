import type { Shoot } from '@gardener-inplace/api';
import { updateProgress, type PoolProgress, type Progress } from '@gardener-inplace/validation';
import { h, type VNode } from 'vue';
import { selectNodes } from './garden.js';

const stateBadge = ({ state }: Progress): VNode => h('span', { class: ['badge', state] }, state);

const poolRow = (pool: PoolProgress): VNode =>
  h('li', { key: pool.name }, [
    h('span', { class: 'version' }, pool.name),
    stateBadge(pool),
    h('span', { class: 'hint' }, pool.detail),
    pool.code === 'MANUAL_SELECTION' &&
      h('button', { type: 'button', onClick: () => selectNodes(pool.name) }, 'Select all nodes'),
  ]);

/** The progress of a Shoot and its pools. */
export function ProgressPanel({ shoot }: { readonly shoot: Shoot }): VNode {
  const progress = updateProgress(shoot);
  return h('section', { class: 'card', 'aria-labelledby': 'progress' }, [
    h('h2', { id: 'progress' }, 'Progress'),
    h('p', { role: 'status' }, [stateBadge(progress), ' ', progress.detail]),
    progress.percent !== undefined &&
      h('progress', { max: 100, value: progress.percent, 'aria-labelledby': 'progress' }),
    h('ul', progress.pools.map(poolRow)),
  ]);
}
ProgressPanel.props = ['shoot'];
