import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { mayStart, type Order, orderOf, orderView } from '@gardener-inplace/node-state/agent';

const [nodeUrl, tokenFile = '', journalFile = '', osTool = ''] = process.argv.slice(2);
if (osTool === '') throw new Error('usage: main.js NODE_URL TOKEN_FILE JOURNAL_FILE OS_TOOL');

/** What has to survive a crash and a reboot. */
interface Journal {
  readonly order: Order;
  readonly next: 'install' | 'reboot' | 'report';
  readonly failure?: string;
}

function save(journal: Journal): void {
  writeFileSync(`${journalFile}.new`, JSON.stringify(journal), { flush: true });
  renameSync(`${journalFile}.new`, journalFile);
}

const os = (question: 'version' | 'boot-id'): string =>
  execFileSync(osTool, [question], { encoding: 'utf8' }).trim();

async function request(options: RequestInit): Promise<object> {
  const token = readFileSync(tokenFile, 'utf8').trim();
  const headers = {
    authorization: `Bearer ${token}`,
    'content-type': 'application/merge-patch+json',
  };
  const response = await fetch(`${nodeUrl}`, {
    ...options,
    headers,
    signal: AbortSignal.timeout(10_000),
  });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as object;
}

/** Without a patch, the order is over: it was answered or withdrawn. */
async function send(patch: object | undefined): Promise<void> {
  if (patch === undefined) rmSync(journalFile);
  else await request({ method: 'PATCH', body: JSON.stringify(patch) });
}

/** Takes the update one step further, and throws if it has failed. */
function work({ order, next }: Journal, isWithdrawn: boolean): Journal['next'] {
  const { target, bootID } = order.attempt;
  if (target === undefined) throw new Error('the controller has named no target');
  const running = os('version');
  if (running === target) return 'report';
  if (os('boot-id') !== bootID) {
    throw new Error(`the machine has booted ${running} instead of ${target}`);
  }
  if (isWithdrawn) {
    throw new Error(
      'the node was uncordoned or its update was canceled, so it may have pods again',
    );
  }
  if (next === 'install') execFileSync(osTool, ['install', target], { stdio: 'inherit' });
  // The shutdown may kill this command, so its end says nothing. If no reboot follows, the
  // controller's timeout fails the node.
  else spawnSync(osTool, ['reboot'], { stdio: 'inherit' });
  return 'reboot';
}

async function step(): Promise<void> {
  const node = await request({ method: 'GET' });
  if (!existsSync(journalFile)) {
    if (mayStart(node)) {
      save({ order: orderOf(node, { now: new Date(), bootID: os('boot-id') }), next: 'install' });
    }
    return;
  }
  const journal = JSON.parse(readFileSync(journalFile, 'utf8')) as Journal;
  const view = orderView(node, journal.order);
  if (journal.next === 'report') return send(view.endPatch(new Date(), journal.failure));
  if (!view.isRecorded) return send(view.recordPatch());
  try {
    save({ ...journal, next: work(journal, view.isWithdrawn) });
  } catch (error) {
    save({ ...journal, next: 'report', failure: String(error) });
  }
}

// After a conflict or an outage, the next step reads the Node again.
for (;;) {
  await step().catch(console.error);
  await sleep(Number(process.env['PAUSE_MILLISECONDS'] ?? 5000));
}
