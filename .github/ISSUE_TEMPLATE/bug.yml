name: Bug report
description: Something fails, or a verdict differs from Gardener's.
labels: [bug]
body:
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: For a stuck rollout, include the output of `kubectl inplace status` and `kubectl inplace explain`.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: Commands, code or manifests. Remove tokens, keys and kubeconfigs.
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The package or program (`--version`), Node, Kubernetes and Gardener.
    validations:
      required: true
