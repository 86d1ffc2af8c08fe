import { aroundSnapshot, must } from './write-steps.mjs';

const hundredYears = 3_153_600_000;

/** Writes keys with their history, leases, users and roles. */
export async function writeKeys(url) {
  const write = async (name) => {
    const { ID } = await must(url, { post: '/v3/lease/grant', body: { TTL: hundredYears } });
    await must(url, { post: '/v3/kv/put', body: { key: btoa(`${name}/bytes`), value: 'AP+ACg==', lease: ID } });
    const { header } = await must(url, ['put', `${name}/gone`, 'once']);
    await must(url, ['put', `${name}/käse`, 'grün']);
    await must(url, ['del', `${name}/gone`]);
    await must(url, ['role', 'add', name]);
    await must(url, ['role', 'grant-permission', name, 'read', `${name}/`, '--prefix']);
    await must(url, ['user', 'add', `${name}:word`]);
    await must(url, ['user', 'grant-role', name, name]);
    return [
      ['get', `${name}/`, '--prefix'],
      ['get', `${name}/gone`, `--rev=${header.revision}`],
      ['user', 'get', name],
      ['role', 'get', name],
      { post: '/v3/lease/timetolive', body: { ID, keys: true } },
    ];
  };
  const grow = () => must(url, { post: '/v3/kv/deleterange', body: { key: btoa('x'.repeat(50_000)) } });
  return { questions: await aroundSnapshot(write, grow) };
}

/** Writes a jump of the revision into the journal of a forced cluster, and leaves a second one scheduled. */
export function writeJump(flags) {
  return async (url, restart) => {
    const { questions } = await writeKeys(url);
    await restart([...flags, '--force-new-cluster']);
    await must(url, ['put', 'jumped', 'once']);
    // The flag is ignored at two starts in a row.
    await restart(flags);
    await restart([...flags, '--force-new-cluster']);
    return {
      questions: [['get', 'jumped'], ...questions.filter((question) => !JSON.stringify(question).includes('--rev'))],
      next: [[['put', 'new', 'value'], { header: '*' }]],
    };
  };
}

/** Writes a backup of those keys. A restore gives the cluster another id and revision, and compacts its history. */
export async function writeBackup(url) {
  const { questions } = await writeKeys(url);
  await must(url, ['snapshot', 'save', 'kv.backup']);
  return {
    questions: questions.filter((question) => !JSON.stringify(question).includes('--rev')),
    unstored: /^header$/u,
    files: ['kv.backup'],
    restore: 'kv.backup',
    next: [[['put', 'new', 'value'], { header: '*' }]],
  };
}
