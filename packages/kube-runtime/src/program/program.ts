import { parseArgs } from 'node:util';
import type { KubeClientOptions } from '../client/client.js';
import {
  createLogger,
  type LogFields,
  type Logger,
  type LoggerOptions,
} from '../process/logger.js';
import { createMetrics, type Metrics } from '../process/metrics.js';
import {
  type ProbeServer,
  type ProbeServerOptions,
  startProbeServer,
} from '../process/probe-server.js';
import { onShutdown, type ShutdownStep } from '../process/shutdown.js';
import { describeStartFailure, StartError } from '../process/start-failure.js';

/** The fields that every program's configuration has. */
interface CommonConfig {
  readonly logLevel?: LoggerOptions['level'];
  readonly probePort?: number | undefined;
}

/** A long-running program that is configured by one file. */
export interface Program<Config extends CommonConfig> {
  /** Name of the executable. Also used in logs and metrics, and as user agent and field manager. */
  readonly name: string;
  /** Printed by `--version`, and reported in the metrics and the user agent. */
  readonly version: string;
  /** What the program does, for `--help`. */
  readonly summary: string;
  /** @throws ConfigError */
  readonly readConfig: (file: string) => Promise<Config>;
  /**
   * What is valid in a configuration but probably a mistake. Printed by `--check` and logged at the
   * start. Default: nothing.
   */
  readonly warningsOf?: (config: Config) => readonly string[];
  /** Used if the configuration has no `probePort`. Default: no port is opened. */
  readonly defaultProbePort?: number;
  /** Added to every log line. */
  readonly logFields?: (config: Config) => LogFields;
  /** Time limit of the whole shutdown. Default: 30,000. */
  readonly shutdownMilliseconds?: number;
  /**
   * Works until `signal` aborts. Resolves to the exit code, 0 by default. A rejection is printed
   * and exits with 1 at once.
   */
  readonly run: (context: ProgramContext<Config>) => Promise<number | void>;
}

/** What `runProgram` gives a program. */
export interface ProgramContext<Config> {
  readonly config: Config;
  readonly configFile: string;
  readonly log: Logger;
  readonly metrics: Metrics;
  /** Aborts on SIGTERM or SIGINT. */
  readonly signal: AbortSignal;
  /**
   * Spread these into `createKubeClient`, so that requests carry the program's name and are
   * counted.
   */
  readonly clientOptions: Pick<KubeClientOptions, 'userAgent' | 'fieldManager' | 'onRequest'>;
  /**
   * Serves /healthz, /readyz and /metrics until shutdown. Call it once. Resolves to the URL, if a
   * port is configured.
   */
  readonly serveProbes: (
    checks?: Pick<ProbeServerOptions, 'healthz' | 'readyz'>,
  ) => Promise<string | undefined>;
  /** Registers a cleanup. Cleanups run after `run` has resolved, in reverse order. */
  readonly defer: (name: string, stop: ShutdownStep['stop']) => void;
}

const flags = {
  config: { type: 'string' },
  check: { type: 'boolean' },
  version: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

const usage = (name: string, summary: string): string => `Examples:
  # Check a configuration
  ${name} --config config.yaml --check

  # Run with that configuration
  ${name} --config config.yaml

usage: ${name} --config FILE

${summary}

      --config FILE   configuration in YAML or JSON
      --check         check the configuration and exit
      --version       print the version and exit
  -h, --help          print this help and exit`;

/**
 * Runs a program as this process: command line, configuration, logs, probes, metrics, shutdown and
 * exit code. Never rejects.
 *
 * @example
 * await runProgram({
 *   name: 'labeller',
 *   version,
 *   summary: 'Labels nodes.',
 *   readConfig,
 *   run: ({ config, signal }) => label(config, signal),
 * });
 */
export async function runProgram<Config extends CommonConfig>(
  program: Program<Config>,
): Promise<void> {
  try {
    const { values } = parseArgs({ options: flags });
    if (values.help) return console.log(usage(program.name, program.summary));
    if (values.version) return console.log(`${program.name} ${program.version}`);
    if (values.config === undefined) {
      throw new StartError('ARGUMENTS_INVALID', {
        where: 'command line',
        detail: '--config FILE is required',
        help: 'see --help',
      });
    }
    const config = await program.readConfig(values.config);
    if (!values.check) return await serve(program, config, values.config);
    for (const warning of program.warningsOf?.(config) ?? []) {
      console.error(`warning: ${values.config}: ${warning}`);
    }
    console.log(`${values.config} is valid.`);
  } catch (error) {
    // Exit even if sockets are still open, so that a supervisor can restart the program.
    process.stderr.write(`${describeStartFailure(error)}\n`, () => process.exit(1));
  }
}

async function serve<Config extends CommonConfig>(
  program: Program<Config>,
  config: Config,
  configFile: string,
): Promise<void> {
  const { name, version } = program;
  const port = config.probePort ?? program.defaultProbePort;
  const log = createLogger({
    level: config.logLevel,
    fields: { component: name, ...program.logFields?.(config) },
  });
  for (const warning of program.warningsOf?.(config) ?? []) {
    log.warn({ file: configFile, warning }, 'Configuration has a warning');
  }
  const metrics = createMetrics({ program: name, version, withProcess: port !== undefined });
  let probes: ProbeServer | undefined;
  const beforeCleanups: readonly ShutdownStep[] = [
    { name: 'readiness', stop: () => probes?.setStopping() },
    { name: 'program', stop: () => running },
  ];
  const steps = [...beforeCleanups, { name: 'probes', stop: () => probes?.stop() }];
  // Before any work: as process 1 of a container, Node ignores signals that have no handler.
  const { signal, begin } = onShutdown({
    log,
    steps,
    budgetMilliseconds: program.shutdownMilliseconds,
  });
  const running: Promise<number | void> = program.run({
    config,
    configFile,
    log,
    metrics,
    signal,
    clientOptions: {
      userAgent: `${name}/${version}`,
      fieldManager: name,
      onRequest: metrics.observeRequest,
    },
    serveProbes: async (checks) => {
      if (port !== undefined) probes = await startProbeServer({ ...checks, port, metrics });
      return probes?.url;
    },
    defer: (step, stop) => {
      // The shutdown reads `steps` when it runs. The latest cleanup goes first.
      steps.splice(beforeCleanups.length, 0, { name: step, stop });
    },
  });
  await begin('the program ended', (await running) ?? 0);
}
