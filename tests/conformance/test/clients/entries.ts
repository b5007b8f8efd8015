// The functions of several entries under one name. A public function replaces the internal one of
// the same name, which takes only checked objects.
import * as apiRoot from '@gardener-inplace/api';
import * as apiInternal from '@gardener-inplace/api/internal';
import * as nodeState from '@gardener-inplace/node-state';
import * as agent from '@gardener-inplace/node-state/agent';
import * as nodeStateInternal from '@gardener-inplace/node-state/internal';
import * as marks from '@gardener-inplace/node-state/marks';
import * as rollout from '@gardener-inplace/rollout';
import * as drain from '@gardener-inplace/rollout/drain';
import * as rolloutInternal from '@gardener-inplace/rollout/internal';
import * as machines from '@gardener-inplace/rollout/machines';
import * as validationRoot from '@gardener-inplace/validation';
import * as validationInternal from '@gardener-inplace/validation/internal';
import * as workerPool from '@gardener-inplace/worker-pool';
import * as gardenlet from '@gardener-inplace/worker-pool/gardenlet';
import * as workerPoolInternal from '@gardener-inplace/worker-pool/internal';

export const api: typeof apiInternal & typeof apiRoot = { ...apiInternal, ...apiRoot };

export const validation: typeof validationInternal & typeof validationRoot = {
  ...validationInternal,
  ...validationRoot,
};

export const pools: typeof workerPoolInternal & typeof gardenlet & typeof workerPool = {
  ...workerPoolInternal,
  ...gardenlet,
  ...workerPool,
};

export const states: Pick<typeof nodeStateInternal, 'mergeCondition'> &
  typeof rolloutInternal &
  typeof nodeState &
  typeof agent &
  typeof marks &
  typeof rollout &
  typeof drain &
  typeof machines = {
  ...nodeStateInternal,
  ...rolloutInternal,
  ...nodeState,
  ...agent,
  ...marks,
  ...rollout,
  ...drain,
  ...machines,
};
