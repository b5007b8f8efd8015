import { expect, it } from '@jest/globals';
import { isSafeInCode, scriptIndex } from '../../src/helpers/scripts.js';

it('takes versions and image names for safe in code, and nothing that a shell would act on', () => {
  const safe = ['', 'kubelet 1.34.3+k3s1, OS 15', 'example.com/os@sha256:0a'];
  expect([...safe, '1; reboot', '$(a)', '`a`', "'", 'a\n'].filter(isSafeInCode)).toEqual(safe);
});

it.each([
  ['sh -c CODE', 2],
  ['/bin/bash -euo pipefail -c CODE name', 4],
  ['bash -c -e CODE', 3],
  ['chroot /host sh -ec CODE', 4],
  ['su root -c CODE', 3],
  ['python3 -c CODE', 2],
  ['perl -le CODE', 2],
  ['bash +e --rcfile f -cE CODE', 5],
  ['python3 -W ignore -c CODE', 4],
  ['node -p CODE', 2],
  ['env -S CODE', 2],
  ['flock -w 5 /run/lock -c CODE', 5],
  ['nix-shell shell.nix --run CODE', 3],
  ['flock /run/lock flash -c word', -1],
  ['env A=b grep -c word', -1],
  ['kubectl get node -oname a', -1],
  ['bash update.sh -c config', -1],
  ['grep -c word file', -1],
  ['sh -c', -1],
])('finds the script of %s at %d', (command, index) => {
  expect(scriptIndex(command.split(' '))).toBe(index);
});
