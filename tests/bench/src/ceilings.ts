// The rows that `npm run bench -- --all` adds. Each only notices that we got slower or larger. Add
// one only if somebody would act when it fails, and raise a limit in a commit of its own.
import { chartRows, chartSizes } from './controller-memory/chart-sizes.js';
import { conductorCost, conductorRows } from './controller-memory/conductor-cost.js';
import { controllerMemory, controllerMemoryRow } from './controller-memory/controller-memory.js';
import { plainNodeRows, plainNodes } from './controller-memory/plain-nodes.js';
import { fleet, fleetRow } from './fleet/fleet.js';
import { idleAgent, idleAgentRows } from './idle-agent/idle-agent.js';
import { poolTraffic, poolTrafficRow } from './idle-agent/pool-traffic.js';
import { slowList, slowListRow } from './informer/slow-list.js';
import { forecastRow, poolForecast } from './libraries/pool-forecast.js';
import { planRow, poolPlan } from './libraries/pool-plan.js';
import { preflightLinear, preflightRow } from './libraries/preflight-linear.js';
import { impactGrowth, impactGrowthRows } from './libraries/profile-impact.js';
import { lacksProc } from './machine-needs.js';
import type { Effort } from './measure.js';
import { planGrowth } from './plan-growth/plan-growth.js';
import { dumpRows, dumps } from './plugin/dumps.js';
import { installedSize, lightnessRows } from './plugin/lightness.js';
import { downloadedBytes, drainCheckCost, readRows, serverMemory } from './plugin/reads.js';
import type { Ceiling, Measurement } from './row.js';

/** These watch a real process through /proc. */
const ofProgram = { isLong: true, lacks: lacksProc } as const;

export const ceilings = (effort: Effort): readonly Measurement<Ceiling>[] => [
  { names: [planRow], run: () => poolPlan(effort) },
  { names: [planRow], isLong: true, run: () => planGrowth(effort) },
  { names: [forecastRow], run: () => poolForecast(effort) },
  { names: [preflightRow], run: () => preflightLinear(effort) },
  { names: Object.values(impactGrowthRows), isLong: true, run: () => impactGrowth(effort) },
  { names: [slowListRow], run: slowList },
  { names: [lightnessRows.size], run: installedSize },
  { names: [readRows.bytes], run: downloadedBytes },
  { names: [readRows.memory], isLong: true, run: serverMemory },
  { names: [readRows.time, readRows.memory], isLong: true, run: drainCheckCost },
  { names: Object.values(dumpRows), isLong: true, run: dumps },
  { names: [fleetRow], isLong: true, run: fleet },
  { names: [controllerMemoryRow], ...ofProgram, run: controllerMemory },
  { names: Object.values(conductorRows), ...ofProgram, run: conductorCost },
  { names: Object.values(plainNodeRows), ...ofProgram, run: plainNodes },
  { names: Object.values(chartRows), ...ofProgram, run: chartSizes },
  { names: Object.values(idleAgentRows), ...ofProgram, run: idleAgent },
  { names: [poolTrafficRow], ...ofProgram, run: poolTraffic },
];
