import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { describe, expect, it } from '@jest/globals';
import { readRoots } from '../../src/client/access/system-roots.js';
import { folder, write } from '../support/access.js';

const pem = (name: string) => `-----BEGIN CERTIFICATE-----\n${name}\n-----END CERTIFICATE-----\n`;

describe('a server whose kubeconfig names no authority is checked with', () => {
  it.each<[string, () => Promise<NodeJS.ProcessEnv>, readonly string[]]>([
    [
      'the file that SSL_CERT_FILE names',
      async () => ({ SSL_CERT_FILE: await write('bundle', pem('company')) }),
      ['company'],
    ],
    [
      'the certificates in the folders that SSL_CERT_DIR names',
      async () => {
        await mkdir(join(folder, 'certs'));
        await write('certs/one', pem('one'));
        await write('certs/notes', 'not a certificate');
        return {
          SSL_CERT_FILE: await write('bundle', pem('company')),
          SSL_CERT_DIR: `${join(folder, 'certs')}:/nowhere`,
        };
      },
      ['company', 'one'],
    ],
    [
      'those of NODE_EXTRA_CA_CERTS too',
      async () => ({
        SSL_CERT_FILE: await write('bundle', pem('company')),
        NODE_EXTRA_CA_CERTS: await write('extra', pem('extra')),
      }),
      ['extra', 'company'],
    ],
  ])('%s, beside those of Node', async (_, surroundings, names) => {
    const roots = await readRoots(await surroundings(), undefined);
    expect(roots).toBe([...rootCertificates, ...names.map(pem)].join('\n'));
  });

  it('what Node lists where it can list the system', async () => {
    const listed = (type: string) => [pem(type), pem('both')];
    expect(await readRoots({}, listed)).toBe(
      [pem('default'), pem('both'), pem('system')].join('\n'),
    );
  });

  it("Node's own where the system has none", async () => {
    expect(await readRoots({ SSL_CERT_FILE: '/nowhere' }, undefined)).toBeUndefined();
  });
});
