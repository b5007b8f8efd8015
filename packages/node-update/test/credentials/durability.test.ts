import { expect, test } from '@jest/globals';
import { paths } from '../../src/paths.js';
import { certificateOf, kubeconfigOf, kubelet, nodeWith, restarted } from './world.js';

test("the kubelet's files are written durably before its bootstrap kubeconfig is removed", async () => {
  const own = {
    [kubelet.kubeconfig]: kubeconfigOf({}),
    [`${paths.kubeletPki}/kubelet.crt`]: 'certificate',
    [`${paths.kubeletPki}/kubelet.key`]: 'key',
  };
  const memory = await nodeWith({ ...own, [kubelet.certificate]: await certificateOf(0, 365) });
  const { files } = memory.ports;
  await files.write(kubelet.bootstrap, kubeconfigOf({ token: 'token' }), 0o600);
  const written: Record<string, string | undefined> = {};
  const write: typeof files.write = async (path, content, mode) => {
    await files.write(path, content, mode);
    if (memory.files.has(kubelet.bootstrap)) written[path] = memory.files.get(path)?.content;
  };

  await restarted(memory, { files: { ...files, write } });

  expect(written).toMatchObject(own);
  expect(memory.files.has(kubelet.bootstrap)).toBe(false);
});
