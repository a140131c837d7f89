name: Feature request
description: A task is hard or impossible with Paddock.
body:
  - type: textarea
    id: task
    attributes:
      label: Task
      description: What do you need to do, and how do you do it today?
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: What should change? Existing clients, data directories and mixed ensembles must keep working.
