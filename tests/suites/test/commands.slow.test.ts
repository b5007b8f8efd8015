import { describe, expect, it } from '@jest/globals';
import { command as agentCrashes } from '../src/agent-crashes/command.js';
import { command as browser } from '../src/browser/command.js';
import type { Command } from '../src/command.js';
import { command as e2e } from '../src/e2e/command.js';
import { command as garden } from '../src/garden/command.js';
import { command as interop } from '../src/interop/command.js';
import { command as serverConformance } from '../src/server-conformance/command.js';

const commands = {
  'agent-crashes': agentCrashes,
  browser,
  e2e,
  garden,
  interop,
  'server-conformance': serverConformance,
};

const translate = async (line: string) => {
  const [own = '', pattern] = line.split(' -t ');
  const [name = '', ...args] = own.split(' ');
  return (commands as Readonly<Record<string, Command>>)[name]!(args, pattern);
};

describe('the arguments of a suite', () => {
  it.each([
    ['e2e', { pattern: undefined, options: { isRequired: false, scenes: [] } }],
    [
      'e2e manifests simulation --require',
      { pattern: '^(?:manifests|life|rollout)$', options: { isRequired: true } },
    ],
    ['e2e cut-download', { pattern: '^(?:real-node)$', options: { scenes: ['cut-download'] } }],
    ['server-conformance --only metadata.name', { pattern: 'metadata\\.name' }],
    [
      'agent-crashes --trace --every-point ca',
      { atOnce: 1, options: { names: ['ca'], everyPoint: true, trace: true } },
    ],
    ['browser --install', { options: { install: true } }],
  ])('become what jest is to run: %s', async (line, run) =>
    expect(await translate(line)).toMatchObject(run),
  );

  it.each([
    ['e2e rolout', 'unknown suite rolout'],
    ['e2e --requir', "Unknown option '--requir'"],
    ['garden life', 'unknown story life; --help names them'],
    ['garden --seed 1.5', '--seed takes a whole number, not 1.5'],
    ['interop our-agent', 'unknown scene our-agent; --list names them'],
    ['interop -t rtery', 'no scene that was asked for matches rtery'],
    ['interop our-agents -t retry', 'no scene that was asked for matches retry'],
    ['interop -t (', 'Invalid regular expression'],
    ['interop --at-once 0', '--at-once takes a number from 1 on, not 0'],
    [
      'server-conformance --only evitc',
      'no row or check has "evitc" in its title; --list prints the titles',
    ],
    [
      'server-conformance --only evitc --list',
      'no row or check has "evitc" in its title; --list prints the titles',
    ],
    ['server-conformance --only', "Option '--only <value>' argument missing"],
    ['server-conformance node', "Unexpected argument 'node'"],
    ['server-conformance --list=all', "Option '--list' does not take an argument"],
  ])('are refused: %s', (line, message) => expect(translate(line)).rejects.toThrow(message));
});
