import { brandError } from '../brand.js';

/** One thing that is wrong with a configuration. */
export interface ConfigProblem {
  /** The field, for example `policy.order`. Absent if the problem concerns the whole file. */
  readonly path?: string;
  readonly detail: string;
  /** What to do next. */
  readonly help: string;
}

/** A problem together with the configuration that has it. */
export interface ConfigErrorFacts extends ConfigProblem {
  /** The file or function, for example `/etc/program.yaml`. */
  readonly object: string;
}

export const describeConfigProblem = ({ object, path, detail }: ConfigErrorFacts): string =>
  `${object}${path === undefined ? '' : ` ${path}`}: ${detail}`;

/** A configuration cannot be used. The message has one line per problem. */
export class ConfigError extends Error {
  static {
    brandError(this, 'ConfigError');
  }

  override readonly name = 'ConfigError';
  /** Every problem that was found. */
  readonly problems: readonly ConfigErrorFacts[];

  constructor(
    readonly code: 'CONFIG_UNREADABLE' | 'CONFIG_NOT_YAML' | 'CONFIG_INVALID',
    /** The first problem. */
    readonly facts: ConfigErrorFacts,
    further: readonly ConfigErrorFacts[] = [],
  ) {
    super([facts, ...further].map(describeConfigProblem).join('\n'));
    this.problems = [facts, ...further];
  }
}
