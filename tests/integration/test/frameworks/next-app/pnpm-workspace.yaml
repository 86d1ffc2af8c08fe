# A workspace of its own, so that only the nightly part "frameworks" installs Next.js.
strictDepBuilds: true
allowBuilds:
  protobufjs: false
  sharp: false
  zeromq: false
minimumReleaseAge: 4320
