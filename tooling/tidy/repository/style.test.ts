import { describe, expect, test } from 'vitest';
import { bannedEverywhere, consoleOutsideApps, pureTokens, testHabits } from '../src/banned-tokens.ts';
import { fileBudget, functionBudget, sizeBudget } from '../src/budgets.ts';
import { describeFindings } from '../src/describe-findings.ts';
import { documentLinks } from '../src/documents/document-links.ts';
import { errorCodes } from '../src/documents/error-codes.ts';
import { bindingFilesExist, levelRule, oneOwner, publishedImports } from '../src/levels.ts';
import { fileNames, mainExports } from '../src/names.ts';
import { machineTraces, unfinishedNotes } from '../src/notes.ts';
import { packageShape, packageVersions } from '../src/package-shape.ts';
import { privateNumbers } from '../src/private-numbers.ts';
import { projectReferences, pureSettings } from '../src/project-settings.ts';
import { quotedCode } from '../src/documents/quoted-code.ts';
import { quotedCommands } from '../src/documents/quoted-commands.ts';
import { readmeOptions } from '../src/documents/readme-options.ts';
import { oneTitle, readmeHeadings } from '../src/documents/readmes.ts';
import { repositoryFiles, repositorySizes } from '../src/repository-files.ts';
import { shellBlocks } from '../src/documents/shell-blocks.ts';
import type { Check } from '../src/source-file.ts';
import { crowdedFolders, importCycles, optionalParts } from '../src/structure.ts';

const files = repositoryFiles();

const rules: Readonly<Record<string, Check>> = {
  'files keep their budget': fileBudget,
  'functions keep their budget': functionBudget,
  'pure packages use no clock, random source, Node module or promise': pureTokens,
  'the binding files exist': bindingFilesExist,
  'nobody writes export * or default exports': bannedEverywhere,
  'the server writes through its logger': consoleOutsideApps,
  'tests state behaviour and all run': testHabits,
  'notes are finished': unfinishedNotes,
  // The tests of these rules contain samples of the forbidden texts.
  'nothing names a machine or a registry': (all) =>
    machineTraces(all.filter(({ path }) => !path.startsWith('tooling/tidy/test/'))),
  'comments stand alone': (all) => privateNumbers(all.filter(({ path }) => !path.startsWith('tooling/tidy/'))),
  'packages depend only on lower layers': levelRule,
  'published code imports what it lists': publishedImports,
  'a third-party dependency has one owner': oneOwner,
  'projects refer to what packages depend on': projectReferences,
  'pure packages compile without the types of Node': pureSettings,
  'manifests have one shape': packageShape,
  'versions and ranges agree': packageVersions,
  'READMEs have the chapters': readmeHeadings,
  'READMEs name every option that has a default': readmeOptions,
  'documents have one title': oneTitle,
  'documents quote code that the tests run': quotedCode,
  'links in documents lead somewhere': documentLinks,
  'commands in documents exist': quotedCommands,
  'shell blocks name their test': shellBlocks,
  'the list of errors is whole': errorCodes,
  'source folders are small': crowdedFolders,
  'what is optional is a leaf': optionalParts,
  'import cycles are small': importCycles,
  'file names say what is inside': fileNames,
  'a file is named after its one export': mainExports,
};

describe('the style guide', () => {
  test.each(Object.entries(rules))('%s', (_name, check) => {
    expect(describeFindings(check(files))).toBe('');
  });

  test('no file is a blob', () => {
    expect(describeFindings(sizeBudget(repositorySizes()))).toBe('');
  });
});
