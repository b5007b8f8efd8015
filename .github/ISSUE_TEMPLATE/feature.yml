name: Feature request
description: Something you need is missing.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What are you trying to do?
      description: Describe your setup, and how you work around the gap today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: What would help?
