import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import type { Difference } from './difference.js';
import { loadPackage } from './load-package.js';

/** What a program has against a configuration; undefined where it takes it. */
export type Reader = (text: string, file: string) => Promise<string | undefined>;

/**
 * Gives configurations of the baseline to today's programs. The first complaint about each is the
 * answer.
 *
 * @param directory files named after a reader, several documents in each
 */
export async function checkConfigurations(
  directory: string,
  readers: Readonly<Record<string, Reader>>,
): Promise<readonly Difference[]> {
  const differences: Difference[] = [];
  for (const file of readdirSync(directory)) {
    const name = basename(file, '.yaml');
    const read = readers[name];
    if (read === undefined) {
      throw new Error(
        `${file} is named after no program; programs are ${Object.keys(readers).join(', ')}`,
      );
    }
    for (const text of readFileSync(join(directory, file), 'utf8').split(/^---\n/m)) {
      const complaint = await read(text, file);
      if (complaint !== undefined) {
        differences.push({
          place: `configuration of ${name}`,
          what: `is no longer taken: ${complaint}`,
        });
      }
    }
  }
  return differences;
}

type Parser = (content: string, object: string) => Promise<unknown>;
interface Programs {
  readonly rollout: {
    readonly checkPolicy: (value: unknown) => {
      readonly errors?: readonly { readonly field: string; readonly detail: string }[];
    };
  };
  readonly controller: { readonly parseControllerConfig: Parser };
  readonly admission: { readonly parseAdmissionConfig: Parser };
  readonly 'node-agent': {
    readonly readAgentConfig: (value: unknown) => {
      readonly problem?: { readonly path: string; readonly detail: string };
    };
  };
}

/** The readers of a built checkout. */
export async function loadReaders(checkout: string): Promise<Readonly<Record<string, Reader>>> {
  const load = <Name extends keyof Programs>(name: Name): Promise<Programs[Name]> =>
    loadPackage(checkout, name);
  const controller = await load('controller');
  const admission = await load('admission');
  const agent = await load('node-agent');
  const rollout = await load('rollout');
  return {
    controller: createReader(controller.parseControllerConfig),
    admission: createReader(admission.parseAdmissionConfig),
    'node-agent': async (text) => {
      const { problem } = agent.readAgentConfig(parse(text));
      return problem && `${problem.path}: ${problem.detail}`;
    },
    policy: async (text) => {
      const { errors } = rollout.checkPolicy(parse(text));
      return errors?.map(({ field, detail }) => `${field}: ${detail}`).join('\n');
    },
  };
}

const createReader =
  (parser: Parser): Reader =>
  async (text, file) => {
    try {
      await parser(text, file);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  };
