import { readSync, writeSync } from 'node:fs';
import {
  type OperationReport,
  ownChannel,
  type ProbeSettings,
  type Reply,
  type Report,
  settingsVariable,
} from '../protocol.js';

export const settings = JSON.parse(process.env[settingsVariable] ?? '') as ProbeSettings;

// Taken before the probe replaces it.
const write = writeSync;
const buffer = Buffer.alloc(64 * 1024);

/** Blocks until the harness replies. At a crash point it sends SIGKILL instead. */
export function ask(report: Report): Reply {
  write(
    ownChannel,
    `${JSON.stringify(report).replaceAll(`${settings.root}/`, '/').replaceAll(settings.root, '/')}\n`,
  );
  let reply = '';
  while (!reply.endsWith('\n')) {
    const length = readSync(ownChannel, buffer);
    if (length === 0) process.kill(process.pid, 'SIGKILL');
    reply += buffer.toString('utf8', 0, length);
  }
  return JSON.parse(reply) as Reply;
}

export function announce(report: OperationReport): void {
  if (settings.reportsAll || (report.when === 'after' && report.changesNothing !== true)) {
    ask(report);
  }
}

/** Performs a file operation between its two crash points. */
export function operation<T>(verb: string, args: readonly string[], perform: () => T): T {
  if (!args.every((path) => path.startsWith(settings.root))) {
    if (verb === 'read') return perform();
    throw new Error(`${verb} ${args.join(' ')} is outside the machine`);
  }
  announce({ when: 'before', verb, args });
  try {
    const result = perform();
    announce({ when: 'after', verb, args, changesNothing: verb === 'read' });
    return result;
  } catch (error) {
    announce({
      when: 'after',
      verb: verb === 'read' ? verb : `failed-${verb}`,
      args,
      changesNothing: true,
    });
    throw error;
  }
}
