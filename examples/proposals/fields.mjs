// Reads an OperatingSystemConfig that is spelled as in GEP-0031.
import { inPlaceSpecOf, osUpdateOf } from '@gardener-inplace/api';

const osUpdate = [
  { command: '/opt/gardener/bin/inplace-update.sh', args: ['--version', '1631.0'] },
];
const config = {
  spec: { osVersion: '1631.0', kubeletVersion: '1.30.4' },
  status: { inPlaceUpdates: { osUpdate } },
};

console.log(inPlaceSpecOf(config).value);
console.log(osUpdateOf(config).value.command);
