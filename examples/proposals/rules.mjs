// Tries the rules of GEP-0031 on a Shoot.
import { judgeShoot } from '@gardener-inplace/validation';

const inPlaceUpdateConfig = { supported: true, minVersionForUpdate: '1312.3.0' };
const machineImages = [
  { name: 'gardenlinux', versions: [{ version: '1443.8.0', inPlaceUpdateConfig }] },
];
const cloudProfile = { spec: { machineImages, kubernetes: { versions: [{ version: '1.36.2' }] } } };

function shootWith({
  image = '1443.8.0',
  kubelet = '1.36.2',
  updateStrategy = 'AutoInPlaceUpdate',
  ...rest
}) {
  const machine = { type: 'm5.large', image: { name: 'gardenlinux', version: image } };
  const pool = {
    name: 'cpu',
    minimum: 5,
    maximum: 5,
    updateStrategy,
    machine,
    kubernetes: { version: kubelet },
  };
  return {
    spec: { kubernetes: { version: '1.36.2' }, provider: { type: 'local', workers: [pool] } },
    ...rest,
  };
}

function change(from, to = {}) {
  const request = { old: shootWith(from), shoot: shootWith(to), cloudProfile };
  const { allowed, errors } = judgeShoot(request, { now: new Date(), vocabulary: 'gep' });
  console.log(allowed ? 'allowed' : `${errors[0].rule} ${errors[0].detail}`);
}

change({ image: '1312.3.0' });
change({ image: '1312.2.0' });
change({ updateStrategy: 'ManualInPlaceUpdate' });
change({ updateStrategy: 'AutoRollingUpdate' });
change({ kubelet: '1.35.4' });
change({ kubelet: '1.34.8' });

const pending = { kubelet: '1.36.1', status: { pendingWorkersInPlaceUpdate: ['cpu'] } };
change(pending);
const annotations = { 'shoot.gardener.cloud/force-in-place-update': 'true' };
change(pending, { metadata: { annotations } });
