/** Why a run on a landscape can't go on: what, where, and what to do. */
export class ClusterProblem extends Error {
  override readonly name = 'ClusterProblem';

  constructor(
    readonly code:
      | 'MANIFEST_UNREADABLE'
      | 'MANIFEST_NOT_YAML'
      | 'MANIFEST_INVALID'
      | 'MANIFEST_MISSING'
      | 'NODE_FAILED'
      | 'NOT_OBSERVED'
      | 'PROCESS_FAILED'
      | 'TIMELINE_NOT_WRITTEN',
    readonly facts: { readonly where: string; readonly detail: string; readonly help: string },
  ) {
    super(`${facts.where}: ${facts.detail}`);
  }
}
