name: A value was lost or is wrong
description: "An acknowledged update is gone, a conflict is false, a deleted value came back, or an effect appears without its cause"
title: "[lost or wrong] "
labels: [correctness]
body:
  - type: markdown
    attributes:
      value: |
        These bugs have top priority. Please **keep the data folders of all servers** until the cause is found:
        stop the servers, copy the folders, and continue with the originals.
  - type: textarea
    id: what
    attributes:
      label: What you saw, and what you expected
      description: Which key, which server, in which order. Commands and their `--json` output help most.
    validations:
      required: true
  - type: textarea
    id: again
    attributes:
      label: How to reproduce it
      description: |
        Best first: a seed or a schedule (`vc-driver simulate --replay`), the folder of `vc-driver chaos`, a history recorded by
        `vc-driver record` with the output of `vc-driver check`, or a program. Attach files as a zip.
      placeholder: |
        vc-driver simulate --replay 171
  - type: dropdown
    id: before
    attributes:
      label: What happened before
      description: All that apply.
      multiple: true
      options:
        - nothing in particular
        - a server or its machine crashed
        - a disk was full, failed, or was restored from a copy
        - the network was cut
        - a clock was changed
        - the list of servers was changed
        - an upgrade or a downgrade
  - type: textarea
    id: cluster
    attributes:
      label: vc status --json, and vc doctor --json
      description: With all servers up, if possible. They contain hosts and ids, but no keys.
      render: json
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Server logs from around that time
      description: "`vc serve --log-format json` writes them to standard error. They can contain keys, but no values."
      render: text
  - type: input
    id: version
    attributes:
      label: Version, Node, system
      description: The output of `vc --version`.
    validations:
      required: true
