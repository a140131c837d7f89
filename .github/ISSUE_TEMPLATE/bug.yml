name: Bug report
description: Paddock fails, or behaves differently from ZooKeeper or from its manual.
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here. SECURITY.md says how to report it in private.
  - type: textarea
    id: problem
    attributes:
      label: Problem
      description: What did you do, what did you expect, and what happened? If you know what ZooKeeper does, say so.
    validations:
      required: true
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: The output of `bin/paddock --version` and `java -version`, the operating system, the client library, and any ZooKeeper servers in the ensemble.
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Configuration and logs
      description: Your `zoo.cfg`, the output of `bin/paddock status`, and the logs. For a failed test, its command and seed. Remove passwords and private data.
      render: text
