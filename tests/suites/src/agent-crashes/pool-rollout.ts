import { writeFileSync } from 'node:fs';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { annotationsOf, mergePatch } from '@gardener-inplace/api/helpers';
import { paths } from '@gardener-inplace/node-agent/internal';
import { transitionNode } from '@gardener-inplace/node-state';
import {
  assignmentOf,
  hostReportOf,
  readiness,
  stagingOf,
} from '@gardener-inplace/node-state/agent';
import { nodeName } from './machine/cluster.js';
import { firstSystem } from './machine/host.js';
import { agentKubeconfig, type Machine, updateCommand } from './machine/machine.js';
import type { OperationReport } from './protocol.js';
import type { Driver } from './rollout.js';

const pool: InPlacePool = {
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata: { name: 'all' },
  spec: {
    nodeSelector: {},
    upToDate: ['test-up-to-date'],
    prepare: [updateCommand, 'prepare'],
    apply: [updateCommand, 'apply'],
    reboot: 'Always',
  },
};

/**
 * Virtual milliseconds for which the drain, an outage after the boot, and the end last, so that a
 * wrong action has time to happen.
 */
const pause = 10_000;

/** Stands in for the controller of an InPlacePool, and records what happens to the node. */
export class PoolRollout implements Driver {
  /**
   * Starts of commands, the ready mark, crashes with the journal's step, boots, the end of an
   * outage and results, in order.
   */
  readonly events: string[] = [];
  readonly problems: string[] = [];
  readonly stage = 0;
  readonly commandRuns = 0;
  reboot: Driver['reboot'];
  #system = firstSystem;
  /** What `apply` has installed. The next boot finds it only after a sync. */
  #written = firstSystem;
  #endOutage: (() => void) | undefined;
  #pauseEnd: number | undefined;
  readonly #revision: string;

  /**
   * @param twist `outage`: the API server is unavailable from the start of `apply` until a while
   *   after the reboot. `quorum`: the agent has to ask before it reboots. `request`: the host is up
   *   to date, and the node has a request.
   */
  constructor(
    private readonly machine: Machine,
    private readonly twist?: 'outage' | 'quorum' | 'request',
  ) {
    const { configFile, disk, server, cluster } = machine;
    const config = {
      inPlacePools: true,
      nodeName,
      root: disk.root,
      kubeconfig: agentKubeconfig,
      systemctl: ['test-systemctl'],
    };
    writeFileSync(configFile, JSON.stringify(config));
    server.store.put(resources.inPlacePools, pool);
    this.#revision = assignmentOf(cluster.node, [pool]).revision!;
    if (twist === 'request') {
      machine.host.boot('1.1.0', false);
      this.#patch({ metadata: { annotations: { [marks.updateRequest]: 'true' } } });
    }
    server.onWrite(({ resource, before, after }) => {
      if (resource.plural !== 'nodes') return;
      const was = readiness(before as Node);
      const is = readiness(after as Node);
      if (is.result !== was.result || is.attempt?.ended !== was.attempt?.ended) {
        this.events.push(is.result ?? 'no result');
      }
      if (is.result !== undefined && marks.updateRequest in annotationsOf(after as Node)) {
        this.problems.push('the request is still there');
      }
    });
  }

  observe({ verb, args }: OperationReport, now: number): void {
    const { server } = this.machine;
    const operation = [verb, ...args].join(' ');
    if (operation === 'run test-systemctl reboot') {
      this.reboot ??= { system: this.#system, at: now + 3000 };
    }
    if (operation === 'command begin prepare') this.events.push('prepare');
    if (operation === 'command install apply') this.#written = '1.1.0';
    if (operation === 'sync') this.#system = this.#written;
    if (operation !== 'command begin apply') return;
    this.events.push('apply');
    if (this.twist !== 'outage') return;
    // After a lost connection the client would wait in real time, while virtual time runs on.
    this.#endOutage ??= server.faults.add({ effect: { type: 'error', code: 503 } });
    server.watches.drop('reset');
  }

  boot(system: string): void {
    this.events.push('boot');
    this.reboot = undefined;
    this.#written = this.#system;
    this.machine.disk.cutPower();
    this.machine.host.boot(system, false);
  }

  afterCrash(): void {
    const journal = JSON.parse(this.machine.disk.read(paths.journal) ?? '{}') as {
      pool?: { run?: { step: string } };
    };
    this.events.push(`killed:${journal.pool?.run?.step ?? 'staging'}`);
  }

  proceed(now: number): 'changed' | 'waiting' | 'over' {
    const { node } = this.machine.cluster;
    const { ready, target, result } = readiness(node);
    const { report, request } = stagingOf(node);
    if (this.#endOutage !== undefined) {
      if (!this.events.includes('boot') || !this.#hasPaused(now)) return 'waiting';
      this.#endOutage();
      this.#endOutage = undefined;
      this.events.push('online');
      return 'waiting';
    }
    if (result !== undefined) return this.#hasPaused(now) ? 'over' : 'waiting';
    if (node.metadata?.annotations?.[marks.reboot] === 'asked') {
      if (!this.#hasPaused(now)) return 'waiting';
      this.events.push('agreed');
      return this.#patch({ metadata: { annotations: { [marks.reboot]: 'agreed' } } });
    }
    if (ready || hostReportOf(node)?.state !== 'outdated') return 'waiting';
    if (request === undefined) {
      const text = JSON.stringify({
        owner: 'test',
        checksum: this.#revision,
        since: new Date(now).toISOString(),
      });
      return this.#patch({ metadata: { annotations: { [marks.stagingRequest]: text } } });
    }
    if (report?.state !== 'staged') return 'waiting';
    if (target === undefined) return this.#advance(now, 'template-changed', 'slot-granted');
    if (!this.#hasPaused(now)) return 'waiting';
    this.events.push('ready');
    this.#advance(now, 'drained');
    return this.twist === 'quorum'
      ? this.#patch({ metadata: { annotations: { [marks.reboot]: 'ask' } } })
      : 'changed';
  }

  #hasPaused(now: number): boolean {
    this.#pauseEnd ??= now + pause;
    if (now < this.#pauseEnd) return false;
    this.#pauseEnd = undefined;
    return true;
  }

  #advance(
    now: number,
    ...events: readonly ('template-changed' | 'slot-granted' | 'drained')[]
  ): 'changed' {
    for (const event of events) {
      const next = transitionNode(this.machine.cluster.node, event, {
        now: new Date(now),
        target: `${this.#revision}:${this.twist === 'request' ? '0+1' : '1'}`,
        vocabulary: 'gep',
      });
      if (!next.ok) throw new Error(JSON.stringify(next));
      for (const { body } of next.patches) this.#patch(body);
    }
    return 'changed';
  }

  #patch(body: object): 'changed' {
    this.machine.server.store.put(
      resources.nodes,
      mergePatch(this.machine.cluster.node, body) as Node,
    );
    return 'changed';
  }
}
