# The site is a workspace of its own, so that only "npm run site" installs its tools.
strictDepBuilds: true
allowBuilds:
  esbuild: false
minimumReleaseAge: 4320
