// Reads and writes the orchestration type of a MachineDeployment, in both vocabularies.
import { toPlain, type Input } from '../input/input.js';
import { requireKind } from '../input/kinds.js';
import type {
  MachineDeployment,
  MachineDeploymentStrategy,
  OrchestrationType,
} from '../kinds/machine-deployment.js';
import type { Reading, Vocabulary } from './vocabulary.js';

const shippedSpelling = {
  auto: 'Auto',
  manual: 'Manual',
  Auto: 'Auto',
  Manual: 'Manual',
} as const satisfies Record<OrchestrationType, 'Auto' | 'Manual'>;
const gepSpelling = { Auto: 'auto', Manual: 'manual' } as const;

/**
 * Returns whether the nodes of an in-place deployment are selected automatically or manually.
 * Undefined if the field is absent or unknown.
 *
 * @source GEP-0031 "MachineDeployment API" (`auto`, `manual`); shipped as `Auto`, `Manual`
 */
export function orchestrationTypeOf(
  deployment: Input<MachineDeployment>,
): Reading<'Auto' | 'Manual' | undefined> {
  requireKind(deployment, 'MachineDeployment');
  const written: unknown = deployment.spec?.strategy?.inPlaceUpdate?.orchestrationType;
  const isKnown = typeof written === 'string' && Object.hasOwn(shippedSpelling, written);
  const value = isKnown ? shippedSpelling[written as OrchestrationType] : undefined;
  return { value, conflicts: [] };
}

/** Sets the orchestration type, in one spelling only. Undefined removes it. */
export function writeOrchestrationType(
  deploymentInput: Input<MachineDeployment>,
  value: 'Auto' | 'Manual' | undefined,
  vocabulary: Vocabulary,
): MachineDeployment {
  const deployment = toPlain<MachineDeployment>(deploymentInput);
  const strategy: MachineDeploymentStrategy = deployment?.spec?.strategy ?? {};
  const { orchestrationType: _previous, ...inPlaceUpdate } = strategy.inPlaceUpdate ?? {};
  if (value !== undefined) {
    const orchestrationType = vocabulary === 'gep' ? gepSpelling[value] : value;
    return {
      ...deployment,
      spec: {
        ...deployment?.spec,
        strategy: { ...strategy, inPlaceUpdate: { ...inPlaceUpdate, orchestrationType } },
      },
    };
  }
  if (!strategy.inPlaceUpdate) return { ...deployment };
  return { ...deployment, spec: { ...deployment?.spec, strategy: { ...strategy, inPlaceUpdate } } };
}
