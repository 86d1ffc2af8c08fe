/** Resolves with the results of operations on one connection, in a new session or in `session`. Bytes are given and returned as texts. */
export async function askZooKeeper(port, { zookeeper: operations, session }) {
  // Most programs that load this module never call it, and the lock service takes long to load.
  const { connectZooKeeper } = await import('@quorate/lock');
  const key = session && { id: BigInt(session.id), password: Buffer.from(session.password, 'hex') };
  const link = await connectZooKeeper({ port, session: key, timeoutMs: 3_600_000 });
  await link.call({ op: 'sync', path: '/' });
  const results = [];
  for (const operation of operations) {
    const result = await link.call(withBytes(operation));
    results.push({ ...result, data: result.data && Buffer.from(result.data).toString(), zxid: undefined });
  }
  // A stored session must survive, because the next member is asked in it too.
  if (session === undefined) await link.close();
  else link.drop();
  return results;
}

function withBytes(operation) {
  return JSON.parse(JSON.stringify(operation), (name, value) =>
    ['data', 'credentials'].includes(name) ? Buffer.from(value) : value,
  );
}
