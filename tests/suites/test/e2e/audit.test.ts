import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type AuditedCall, readAuditLog } from '../../src/checks/audit-log.js';
import { evictionCheck } from '../../src/e2e/simulation/rollout/evictions.js';
import { users } from '../../src/e2e/simulation/rollout/rights.js';

const call = (more: Partial<AuditedCall>): AuditedCall => ({
  verb: 'patch',
  user: users.controller,
  code: 200,
  at: '2026-11-30T12:00:00Z',
  plural: 'pods',
  namespace: 'shop',
  name: 'web',
  subresource: undefined,
  ...more,
});

describe('the audit log', () => {
  const folders: string[] = [];
  afterEach(() => Promise.all(folders.splice(0).map((folder) => rm(folder, { recursive: true }))));
  const callsOf = async (text: string): Promise<readonly AuditedCall[]> => {
    const folder = await mkdtemp(join(tmpdir(), 'audit-'));
    folders.push(folder);
    await writeFile(join(folder, 'audit.log'), text);
    return readAuditLog(join(folder, 'audit.log'));
  };
  const event = (more: object): string =>
    JSON.stringify({
      verb: 'create',
      user: { username: 'somebody' },
      requestReceivedTimestamp: '2026-11-30T12:00:00Z',
      objectRef: { resource: 'pods', namespace: 'shop', name: 'web', subresource: 'eviction' },
      responseStatus: { code: 201 },
      ...more,
    });

  it('says who did what, also to an object whose name the server generated', async () => {
    const made = { kind: 'Pod', metadata: { name: 'web-1' } };
    const [evicted, created] = await callsOf(
      `${event({ responseObject: { kind: 'Status' } })}\n${event({ objectRef: { resource: 'pods', namespace: 'shop' }, responseObject: made })}\n`,
    );
    expect(evicted).toMatchObject({
      verb: 'create',
      user: 'somebody',
      plural: 'pods',
      subresource: 'eviction',
    });
    expect(created).toMatchObject({ name: 'web-1' });
  });

  it('is read up to the line that the server is writing', async () => {
    expect(await callsOf(`${event({})}\n${event({}).slice(0, 40)}`)).toHaveLength(1);
    expect(await callsOf('')).toEqual([]);
  });
});

describe('evictions', () => {
  const evicted = call({ verb: 'create', subresource: 'eviction', code: 201 });
  it.each<[string, readonly AuditedCall[], readonly string[]]>([
    ['are all that the controller does to pods', [evicted, call({ verb: 'list' })], []],
    ['are missed', [call({ verb: 'list' })], ['nothing was evicted']],
    ['count where they were granted', [{ ...evicted, code: 429 }], ['nothing was evicted']],
    [
      'are no deletions',
      [evicted, call({ verb: 'delete' })],
      ['2026-11-30T12:00:00Z pods/shop/web was deleted'],
    ],
    ['may be deletions of somebody else', [evicted, call({ verb: 'delete', user: 'kubelet' })], []],
  ])('%s', (_, calls, problems) => {
    expect(evictionCheck(calls).problems).toEqual(problems);
  });
});
