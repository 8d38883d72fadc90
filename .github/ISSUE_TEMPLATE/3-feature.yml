name: Something is missing
description: What you want to do and cannot
labels: [feature]
body:
  - type: textarea
    id: want
    attributes:
      label: What you want to do
      description: The task, rather than the flag or the function that would do it.
    validations:
      required: true
  - type: textarea
    id: now
    attributes:
      label: How you do it now, and how others do it
  - type: textarea
    id: guarantees
    attributes:
      label: What it means for the guarantees
      description: Which rule of SPEC.md it touches, if any. We accept no feature that loses updates silently.
