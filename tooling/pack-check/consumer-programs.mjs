/** The entry points that export only types. */
const typesOnly = ['@quorate/runtime'];

/**
 * A program that loads every entry point with `import`. It detects leftover TypeScript syntax, files that were not packed, and
 * undeclared dependencies.
 */
export function loadWithImport(entries) {
  return `const problems = [];
for (const entry of ${JSON.stringify(entries)}) {
  try {
    const isEmpty = Object.keys(await import(entry)).length === 0;
    if (isEmpty && !${JSON.stringify(typesOnly)}.includes(entry)) problems.push(entry + ' exports nothing');
  } catch (error) {
    problems.push(entry + ': ' + error.message);
  }
}
for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
`;
}

/**
 * A program that loads every entry with `require`, which Node allows for modules without top-level await, and then with
 * `import`. Both must return the same objects, because otherwise a program could load a package twice.
 */
export function loadWithRequire(entries) {
  return `const problems = [];
(async () => {
  for (const entry of ${JSON.stringify(entries)}) {
    try {
      const required = require(entry);
      const imported = await import(entry);
      for (const name of Object.keys(imported))
        if (required[name] !== imported[name]) problems.push(entry + ': ' + name + ' is another object with require');
    } catch (error) {
      problems.push(entry + ': ' + error.message);
    }
  }
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length > 0 ? 1 : 0;
})();
`;
}

/** A source that uses every entry, so that the compiler reads all declarations. A namespace of type `any` is an error. */
export function typesOfAll(entries) {
  const lines = entries.map((entry, at) => `import * as entry${at} from '${entry}';`);
  const mentions = entries.map((_, at) => `export const has${at}: IfAny<typeof entry${at}, never, object> = entry${at};`);
  return `type IfAny<T, Y, N> = 0 extends 1 & T ? Y : N;\n${lines.join('\n')}\n${mentions.join('\n')}\n`;
}

/** The same source as a CommonJS file in TypeScript. */
export function typesOfAllFromCommonJs(entries) {
  const lines = entries.map((entry, at) => `import entry${at} = require('${entry}');`);
  return `${lines.join('\n')}\nconst all: readonly object[] = [${entries.map((_, at) => `entry${at}`).join(', ')}];\nexport = all;\n`;
}

/** Strict settings of a user of TypeScript, who also checks the declarations of packages. */
export const typeScriptSettings = {
  compilerOptions: {
    target: 'es2023',
    lib: ['es2023'],
    module: 'nodenext',
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    verbatimModuleSyntax: true,
    skipLibCheck: false,
    types: ['node'],
    outDir: 'out',
    rootDir: '.',
  },
  include: ['*.ts', '*.cts'],
};
