import { expect, it } from '@jest/globals';
import { parseKubeconfigTarget } from '../../src/credentials/kubeconfig.js';

const text = `clusters:
- cluster: {server: "https://api.test", proxy-url: "socks5://proxy.test", insecure-skip-tls-verify: no}
users:
- user: {tokenFile: /token}
---
kind: Config
`;

it('the agent reads the first document of a kubeconfig, as the kubelet does', async () => {
  expect(await parseKubeconfigTarget(text)).toEqual({
    cluster: {
      server: 'https://api.test',
      'proxy-url': 'socks5://proxy.test',
      'insecure-skip-tls-verify': false,
    },
    user: { tokenFile: '/token' },
  });
});
