import { effectiveKubelet, effectiveKubernetesVersion } from '@gardener-inplace/api';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { stableJson } from '../encoding.js';
import { isAbsent, sameContent } from '../values.js';
import type { PlacedPool } from './hash-triggers.js';
import { pathOfKubelet, pathOfVersion } from './item-path.js';
import { trigger, type Trigger } from './trigger.js';

/** @internal */
export const hashedSettings = ['kubeReserved', 'evictionHard', 'cpuManagerPolicy'];

/**
 * The API server fills these in for the Shoot only, and gardenlet for a pool with its own settings.
 * Gardener: `setConfigDefaults`.
 */
const defaults = {
  imageMinimumGCAge: '2m0s',
  imageMaximumGCAge: '0s',
  imageGCHighThresholdPercent: 50,
  imageGCLowThresholdPercent: 40,
  serializeImagePulls: true,
};

/**
 * Changes that reach running nodes without emptying them: a patch of the kubelet and its other
 * settings. @internal
 */
export function atOnceChanges(before: PlacedPool, after: PlacedPool): readonly Trigger[] {
  const versions = [before, after].map(({ shoot, pool }) =>
    effectiveKubernetesVersion(shoot, pool),
  );
  const old = resolveKubeletSettings(before);
  const current = resolveKubeletSettings(after);
  const settings = [...new Set([...Object.keys(old), ...Object.keys(current)])].filter(
    (name) => !hashedSettings.includes(name),
  );
  return [
    ...(versions[0] === versions[1]
      ? []
      : [
          trigger(
            'kubernetesPatch',
            pathOfVersion(after.pool, after.path),
            versions[0],
            versions[1],
          ),
        ]),
    ...settings
      .filter(
        (name) =>
          !sameContent(old[name], current[name]) &&
          !semanticallyEqual({ [name]: old[name] }, { [name]: current[name] }),
      )
      .map((name) =>
        trigger(
          'kubeletSetting',
          `${pathOfKubelet(after.pool, after.path)}.${name}`,
          formatSetting(old[name]),
          formatSetting(current[name]),
        ),
      ),
  ];
}

const resolveKubeletSettings = ({
  shoot,
  pool,
}: PlacedPool): Readonly<Record<string, unknown>> => ({
  ...defaults,
  ...effectiveKubelet(shoot, pool),
});

const formatSetting = (value: unknown): string | undefined =>
  isAbsent(value) ? undefined : stableJson(value);
