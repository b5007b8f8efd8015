import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Node, Pod, Secret } from '@gardener-inplace/api';
import {
  createMemoryNode,
  type MemoryFile,
  type MemoryNode,
  type MemoryNodeOptions,
} from '../../src/index.js';

/** A node with its disk at one moment. */
export interface StoredNode {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly bootID: string;
  readonly osRelease: string;
  readonly node: Node;
  readonly pods: Readonly<Record<string, Pod>>;
  readonly secret: Secret;
  readonly files: Readonly<Record<string, MemoryFile>>;
}

/**
 * The recorded states of one course of events: every line says what changed since the one before
 * it.
 */
export function readStates<State = StoredNode>(folder: string, course: string): readonly State[] {
  let state: unknown = {};
  const lines = readFileSync(join(import.meta.dirname, folder, `${course}.golden.jsonl`), 'utf8')
    .trim()
    .split('\n');
  return lines.map((line) => {
    state = applied(state, JSON.parse(line));
    return state as State;
  });
}

/** A JSON merge patch, RFC 7386. */
function applied(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const merged = new Map(isObject(target) ? Object.entries(target) : []);
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key);
    else merged.set(key, applied(merged.get(key), value));
  }
  return Object.fromEntries(merged);
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The node as it was, with its clock, its disk and the modes of its files. */
export async function wakeUp(
  stored: StoredNode,
  command: MemoryNodeOptions['command'],
): Promise<MemoryNode> {
  const { node, pods, secret, osRelease, bootID, files, now } = stored;
  const memory = createMemoryNode({
    node,
    pods: Object.values(pods),
    secrets: [secret],
    osRelease,
    bootID,
    ...(command && { command }),
  });
  for (const [path, { content, mode }] of Object.entries(files)) {
    await memory.ports.files.write(path, content, mode);
  }
  await memory.ports.clock.sleep(now - memory.now(), new AbortController().signal);
  return memory;
}
