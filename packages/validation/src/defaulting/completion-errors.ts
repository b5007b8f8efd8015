import type { FieldError, Params } from '../field-error.js';
import type { FieldPath } from '../field-path.js';
import { invalid, type Rule } from '../rule.js';
import { runRules } from '../runner.js';

/** A rule that is checked while a Shoot is completed, not afterwards. */
export type CompletionRule = Omit<Rule<never>, 'check'>;

export const imageFits: CompletionRule = {
  id: 'M-01',
  sentence: 'Every pool finds a machine image that fits.',
  condition:
    'Invalid at the pool when the image is unknown, or none of its versions has the given beginning and fits the machine type and the update strategy.',
  exceptions: 'Shoots in deletion; self-hosted Shoots without managed infrastructure.',
  source: 'getDefaultMachineImage; checked while defaults are filled in',
  messages: {
    'M-01/unknown-image': 'the CloudProfile has no image "{image}"; choose one of: {offered}',
    'M-01/no-image': 'the CloudProfile has no image for {architecture}; choose a machine type of another architecture',
    'M-01/not-a-number':
      'the image version "{version}" is neither complete nor the beginning of one; write it like 1877.3.0, 1877.3 or 1877',
    'M-01/no-version':
      'image {image} has no version {wanted} that fits the machine type and update strategy of this pool; name an image and a version that the CloudProfile lists',
  },
};

export const kubernetesVersionFits: CompletionRule = {
  id: 'M-03',
  sentence: 'An incomplete Kubernetes version is the beginning of a supported one.',
  condition:
    'Invalid at the version of the Shoot or a pool when it does not have three parts and no version of classification supported begins with it.',
  source: 'defaultKubernetesVersion; checked while defaults are filled in',
  messages: {
    'M-03/not-a-number': '"{version}" is neither a complete version nor the beginning of one; write it like 1.34.7 or "1.34"',
    'M-03/no-version':
      'no supported Kubernetes version begins with "{version}"; write a preview or deprecated version in full. The CloudProfile lists: {offered}',
  },
};

export const machineSizeKnown: CompletionRule = {
  id: 'M-04',
  sentence: 'Where reserved resources depend on the size of the machine, the CloudProfile has the machine type of every pool.',
  condition: 'Invalid at machine.type when the stored Shoot shows that its garden has useGKEFormula, and the type is not listed.',
  exceptions: 'Shoots that set spec.kubernetes.kubelet.kubeReserved.',
  source: 'injectResourceReservations; checked while defaults are filled in',
  messages: { 'M-04': 'the CloudProfile has no machine type "{type}" to compute kubeReserved from; choose one from its spec.machineTypes' },
};

export const completionErrors = (rule: CompletionRule, path: FieldPath, value: string, params: Params): readonly FieldError[] =>
  runRules([{ ...rule, check: () => [invalid(path, value, params)] }], undefined);
