const noJunctions = 'Wine cannot create junctions';

/** The quick tests that fail under Wine 8 only through a flaw of Wine. A later version may pass them. */
export const knownFailures: readonly { file: string; title: string; cause: string }[] = [
  {
    file: 'packages/server/test/advice/advice.test.ts',
    title: 'E_DISK_MISSING: the folder is put back, or the path corrected',
    cause: noJunctions,
  },
  {
    file: 'packages/server/test/flags/deployment-defaults.test.ts',
    title: 'data in the default directory stops a start with an imported one, until either advice is followed',
    cause: noJunctions,
  },
  {
    file: 'tooling/setup/test/copy-link.test.ts',
    title: 'a copied link leads into the copy even if its target was absolute, unless that is outside the tree',
    cause: noJunctions,
  },
  {
    file: 'tooling/pack-check/test/provenance.test.ts',
    title: 'a private registry in the settings is not taken for the public one',
    cause: "Wine's cmd.exe prints the comment with which npm.cmd begins",
  },
];
