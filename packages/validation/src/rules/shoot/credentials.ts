import { fieldPath } from '../../field-path.js';
import { forbidden, invalid, type Rule } from '../../rule.js';
import { collect, stringAt } from '../../shoot/findings.js';
import { secondsOf } from '../../shoot/limits.js';
import { rotationPhase } from '../../shoot/operations.js';
import { isSelfHosted } from '../../shoot/self-hosted.js';
import type { ShootState, ShootUpdate } from '../../shoot/shoot-context.js';
import type { ShootView } from '../../shoot/shoot-view.js';
import { memberAt, textsOf } from '../../unknown-value.js';

const secretBindingPath = /* @__PURE__ */ fieldPath('spec', 'secretBindingName');

/** A migration to a CredentialsBinding adds the new field and removes the old one in one update. */
export const oneBinding: Rule<ShootState> = {
  id: 'V-SHOOT-58',
  sentence: 'A Shoot does not set both secretBindingName and credentialsBindingName.',
  condition: 'Forbidden at secretBindingName when a hosted Shoot with workers sets both.',
  source: 'ValidateShootSpec',
  messages: { 'V-SHOOT-58': 'cannot be set together with credentialsBindingName: remove it' },
  check: ({ shoot }) =>
    stringAt(shoot.spec, 'secretBindingName') &&
    stringAt(shoot.spec, 'credentialsBindingName') &&
    shoot.pools.length > 0 &&
    !isSelfHosted(shoot)
      ? [forbidden(secretBindingPath)]
      : [],
};

/** The migration only goes one way. */
export const bindingStays: Rule<ShootUpdate> = {
  id: 'V-SHOOT-59',
  sentence: 'A Shoot keeps its secretBindingName until credentialsBindingName replaces it.',
  condition: 'Invalid for any other change of secretBindingName; Forbidden when credentialsBindingName is removed.',
  source: 'ValidateShootSpecUpdate',
  messages: {
    'V-SHOOT-59/changed': 'cannot change: restore the previous value, or replace it with credentialsBindingName',
    'V-SHOOT-59/removed': 'cannot be removed: restore the previous value',
  },
  check: ({ old, shoot }) => {
    const [from, to] = [memberAt(old.spec, 'secretBindingName'), memberAt(shoot.spec, 'secretBindingName')];
    const hasCredentials = stringAt(shoot.spec, 'credentialsBindingName') !== '';
    const isRemoved = !hasCredentials && memberAt(old.spec, 'credentialsBindingName') !== undefined;
    return [
      ...(isRemoved ? [forbidden(fieldPath('spec', 'credentialsBindingName'), undefined, { problem: 'removed' })] : []),
      ...(from === to || (to === undefined && hasCredentials) ? [] : [invalid(secretBindingPath, to, { problem: 'changed' })]),
    ];
  },
};

/** How often maintenance rotates credentials on its own. */
export const rotationPeriods: Rule<ShootState> = {
  id: 'V-SHOOT-60',
  sentence: 'The period of an automatic rotation is 0, or from 30 minutes to 90 days.',
  condition: 'Invalid for anything else.',
  source: 'validateCredentialAutoRotationPeriod',
  messages: { 'V-SHOOT-60': 'must be a duration from 30m to 2160h (90 days), or 0s to turn the rotation off' },
  check: ({ shoot }) => {
    const credentials = memberAt(shoot.spec, 'maintenance', 'autoRotation', 'credentials');
    if (credentials === undefined) return [];
    return collect(['observability', ...(shoot.pools.length > 0 ? ['sshKeypair'] : []), 'etcdEncryptionKey'], (credential) => {
      const period = memberAt(credentials, credential, 'rotationPeriod') ?? '0s';
      const hours = secondsOf(period) / 3600;
      if (hours === 0 || (hours >= 0.5 && hours <= 2160)) return [];
      return [invalid(fieldPath('spec', 'maintenance', 'autoRotation', 'credentials', credential, 'rotationPeriod'), period)];
    });
  },
};

const encryptionOf = ({ spec }: ShootView): unknown => memberAt(spec, 'kubernetes', 'kubeAPIServer', 'encryptionConfig');
const resourcesOf = (shoot: ShootView): string => [...new Set(textsOf(memberAt(encryptionOf(shoot), 'resources')))].sort().join();

/** Both a key rotation and a change of the encryption rewrite what is stored, so they take turns. */
export const noEncryptionChangeInRotation: Rule<ShootUpdate> = {
  id: 'V-SHOOT-61',
  sentence: 'Encryption at rest does not change during a rotation of the etcd key.',
  condition: 'Forbidden when the resources or the provider type change and the rotation is neither new nor Completed.',
  source: 'ValidateEncryptionConfigUpdate',
  messages: { 'V-SHOOT-61': 'cannot change while the rotation of the etcd encryption key is {phase}: complete it first' },
  check: ({ old, shoot }) => {
    const phase = rotationPhase(shoot, 'etcdEncryptionKey');
    if (phase === '' || phase === 'Completed') return [];
    const [from, to] = [old, shoot].map((each) => stringAt(encryptionOf(each), 'provider', 'type'));
    const changed = [
      ...(resourcesOf(old) === resourcesOf(shoot) ? [] : ['resources']),
      ...(from && to && from !== to ? ['provider.type'] : []),
    ];
    return changed.map((field) =>
      forbidden(fieldPath('spec', 'kubernetes', 'kubeAPIServer', 'encryptionConfig', field), undefined, { phase }),
    );
  },
};
