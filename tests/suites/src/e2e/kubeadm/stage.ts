// What the scenes do and see: kubectl, helm and the machines. The observer shares no code with the
// controller.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@gardener-inplace-tests/cluster/until';
import { chart, releasedChart } from '../chart/charts.js';
import { imageName } from '../image/build.js';
import type { Cluster } from './cluster/cluster.js';
import { apiServerOf, controlPlaneNodes, endpoint } from './cluster/network.js';

export const namespace = 'inplace';

export interface Item {
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly labels?: object;
    readonly annotations?: object;
    readonly deletionTimestamp?: string;
  };
  readonly spec: { readonly unschedulable?: boolean; readonly taints?: readonly object[] };
  readonly status: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

const isServing = ({ kind, metadata, status }: Item): boolean =>
  kind === 'Pod' &&
  !metadata.deletionTimestamp &&
  status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;

export function createStage(cluster: Cluster) {
  const kubectl = (...args: string[]): Promise<string> => cluster.asAdmin('kubectl', ...args);
  const items = async (kinds: string): Promise<readonly Item[]> =>
    (
      JSON.parse(await kubectl('get', kinds, '--output=json', '--request-timeout=5s')) as {
        readonly items: readonly Item[];
      }
    ).items;
  const waitFor = (
    what: string,
    holds: () => Promise<boolean> | boolean,
    seconds = 300,
  ): Promise<void> => until(what, holds, { seconds, pauseMilliseconds: 1000, mayThrow: true });
  /** Repeats a call of kubectl until it succeeds, because the API server comes and goes. */
  const insist = (seconds: number, ...args: string[]): Promise<void> =>
    waitFor(args.join(' '), () => kubectl(...args).then(() => true), seconds);
  return {
    cluster,
    kubectl,
    items,
    waitFor,
    insist,
    on: (node: string, ...command: [string, ...string[]]): Promise<string> =>
      cluster.machines.get(node)!.run(...command),

    async apply(...objects: readonly object[]): Promise<void> {
      const file = join(cluster.orders.folder, 'objects.json');
      await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
      await kubectl('apply', `--filename=${file}`);
    },

    async helm(which: 'released' | 'current', ...values: readonly string[]): Promise<string> {
      const path = which === 'released' ? await releasedChart(cluster.orders.folder) : chart;
      const all = [
        `image=${imageName}`,
        'imagePullPolicy=Never',
        'hostNetwork=true',
        `apiServer=https://${endpoint}`,
        ...values,
      ];
      const release = [
        'upgrade',
        '--install',
        'gardener-inplace',
        path,
        `--namespace=${namespace}`,
        '--create-namespace',
      ];
      // Helm repeats no request, so it talks to the one API server that never reboots during an
      // upgrade of the chart.
      const server = `--kube-apiserver=${apiServerOf(controlPlaneNodes[0]!)}`;
      return cluster.asAdmin('helm', ...release, server, ...all.map((value) => `--set=${value}`));
    },

    /**
     * Looks every second until `stop`: which nodes are cordoned in which order, and how many pods
     * of the workload serve.
     */
    observe() {
      const observation = { order: [] as string[], mostOfControlPlane: 0, fewestPods: Infinity };
      const stopping = new AbortController();
      const looking = (async () => {
        for (; !stopping.signal.aborted; await sleep(1000)) {
          const objects = await items('nodes,pods').catch(() => undefined);
          if (objects === undefined) continue;
          const cordoned = objects
            .filter(({ spec }) => spec.unschedulable)
            .map(({ metadata }) => metadata.name);
          observation.order = [...new Set([...observation.order, ...cordoned])];
          observation.mostOfControlPlane = Math.max(
            observation.mostOfControlPlane,
            cordoned.filter((name) => controlPlaneNodes.includes(name)).length,
          );
          observation.fewestPods = Math.min(
            observation.fewestPods,
            objects.filter(isServing).length,
          );
        }
      })();
      return {
        stop: () => {
          stopping.abort();
          return looking.then(() => observation);
        },
      };
    },
  };
}

export type Stage = ReturnType<typeof createStage>;
