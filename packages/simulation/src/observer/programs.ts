/** The program name in a user agent: the part before its version. */
export const programOf = (userAgent: string): string => userAgent.split(/[/ ]/)[0] ?? '';

/** The user agents, without version, of the programs whose writes are checked. */
export interface JudgedPrograms {
  /** Decides on machines. Default `gardener-inplace-controller`. */
  readonly controller?: string;
  /** Default `gardener-inplace-node-agent`. */
  readonly nodeAgent?: string;
  /** Default `gardener-inplace-admission`. */
  readonly admission?: string;
}

export interface Programs {
  /** Whether a write comes from a program that the promises are about. */
  isOurs(userAgent: string): boolean;
  isController(userAgent: string): boolean;
}

/**
 * @throws TypeError for a name that no user agent can have: that program would never be checked.
 */
export function programsNamed({
  controller = 'gardener-inplace-controller',
  nodeAgent = 'gardener-inplace-node-agent',
  admission = 'gardener-inplace-admission',
}: JudgedPrograms): Programs {
  for (const [program, name] of Object.entries({ controller, nodeAgent, admission })) {
    if (typeof name === 'string' && name !== '' && programOf(name) === name && !isUser(name)) {
      continue;
    }
    throw new TypeError(
      `${program} ${JSON.stringify(name)} must be the program's own user agent, without the version`,
    );
  }
  const ours = [controller, nodeAgent, admission, 'kubectl-inplace'];
  return {
    isOurs: (userAgent) => ours.includes(programOf(userAgent)),
    isController: (userAgent) => programOf(userAgent) === controller,
  };
}

/** Whether the user agent is a user's command line: kubectl or kubectl-inplace. */
export const isUser = (userAgent: string): boolean =>
  /^kubectl(-inplace)?$/.test(programOf(userAgent));
