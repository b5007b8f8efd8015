import type { Ending } from './crash-points.js';
import { bareImage } from './machine/machine.js';
import { playWith, type Setup } from './play.js';
import { PoolRollout } from './pool-rollout.js';

/** Ending, name, crash point, and everything that must happen to the node, in order. */
type Row = readonly [Ending, string, string, string];

const rows: readonly Row[] = [
  [
    'kill',
    'prepare',
    'after:command:begin:prepare:1',
    'prepare killed:staging ready apply boot successful',
  ],
  [
    'kill-unit',
    'prepare',
    'after:command:begin:prepare:1',
    'prepare killed:staging prepare ready apply boot successful',
  ],
  [
    'kill',
    'apply',
    'after:command:begin:apply:1',
    'prepare ready apply killed:apply boot successful',
  ],
  [
    'kill-unit',
    'apply',
    'after:command:begin:apply:1',
    'prepare ready apply killed:apply apply boot successful',
  ],
  [
    'boot-old',
    'apply',
    'after:command:install:apply:1',
    'prepare ready apply killed:apply apply boot successful',
  ],
  [
    'kill',
    'applied',
    'after:exit:supervisor:2',
    'prepare ready apply killed:apply boot successful',
  ],
  [
    'kill',
    'before-reboot',
    'before:run:systemctl:reboot:1',
    'prepare ready apply killed:reboot boot successful',
  ],
  [
    'kill',
    'reboot-requested',
    'after:run:systemctl:reboot:1',
    'prepare ready apply killed:reboot boot successful',
  ],
  [
    'kill',
    'after-boot',
    'after:run:up-to-date:3',
    'prepare ready apply boot killed:verify successful',
  ],
  [
    'kill',
    'reported',
    'after:PATCH:/api/v1/nodes/node-1:6',
    'prepare ready apply boot successful killed:report',
  ],
];

const rowsWithOutage: readonly Row[] = [
  [
    'kill',
    'outage-apply',
    'after:command:begin:apply:1',
    'prepare ready apply killed:apply boot online successful',
  ],
  [
    'kill',
    'outage-report',
    'after:rename:state/journal.json:10',
    'prepare ready apply boot killed:report online successful',
  ],
];

/** An agreement may be old after a crash, so the agent asks again. */
const rowsWithQuorum: readonly Row[] = [
  [
    'kill',
    'before-asking',
    'after:exit:supervisor:2',
    'prepare ready apply killed:apply agreed boot successful',
  ],
  [
    'kill',
    'asked',
    'after:PATCH:/api/v1/nodes/node-1:6',
    'prepare ready apply killed:reboot agreed boot successful',
  ],
  [
    'kill',
    'agreed',
    'before:run:systemctl:reboot:1',
    'prepare ready apply agreed killed:reboot agreed boot successful',
  ],
];

/** The host is up to date all along. */
const rowsWithRequest: readonly Row[] = [
  [
    'kill',
    'request-recorded',
    'after:PATCH:/api/v1/nodes/node-1:5',
    'prepare ready killed:record apply boot successful',
  ],
  [
    'kill',
    'request-reboot',
    'after:run:systemctl:reboot:1',
    'prepare ready apply killed:reboot boot successful',
  ],
  [
    'kill',
    'request-reported',
    'after:PATCH:/api/v1/nodes/node-1:6',
    'prepare ready apply boot successful killed:report',
  ],
];

const poolCase = (
  [ending, name, point, expected]: Row,
  twist?: 'outage' | 'quorum' | 'request',
) => ({
  name: `pool/${ending}/${name}`,
  run: async (setup: Setup): Promise<readonly string[]> => {
    let rollout: PoolRollout | undefined;
    const bare = { ...setup, image: bareImage };
    const { problems } = await playWith(
      bare,
      (machine) => {
        rollout = new PoolRollout(machine, twist);
        return rollout;
      },
      { ending, point },
    );
    const actual = rollout?.events.join(' ');
    return actual === expected
      ? problems
      : [`expected "${expected}", found "${actual}"`, ...problems];
  },
});

export const poolCases = [
  ...rows.map((row) => poolCase(row)),
  ...rowsWithOutage.map((row) => poolCase(row, 'outage')),
  ...rowsWithQuorum.map((row) => poolCase(row, 'quorum')),
  ...rowsWithRequest.map((row) => poolCase(row, 'request')),
];
