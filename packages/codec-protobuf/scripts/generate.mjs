// Generates TypeScript in src/generated from the .proto files. It reads the cores' .proto files as data and imports none of their
// code. The output depends only on those files and these scripts.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import protobuf from 'protobufjs';
import { etcdSchemaOf } from './etcd-schema.mjs';
import { typescriptOf } from './typescript.mjs';

const here = resolve(dirname(fileURLToPath(import.meta.url)), '..');
const sources = [
  { name: 'runtime', path: 'proto/runtime.proto', required: true },
  { name: 'etcd', path: 'proto/etcd.proto', required: false },
  { name: 'lock', path: 'proto/lock.proto', required: true },
  { name: 'multi-paxos', path: '../multi-paxos/proto/multi-paxos.proto', required: true },
  { name: 'raft', path: '../raft/proto/raft.proto', required: true },
  { name: 'zab', path: '../zab/proto/zab.proto', required: true },
];

const written = new Set();
mkdirSync(join(here, 'src/generated'), { recursive: true });
for (const { name, path, required } of sources) {
  if (!existsSync(join(here, path))) throw new Error(`E_PROTO_MISSING: ${path} does not exist. Check out the whole repository.`);
  const { root } = protobuf.parse(readFileSync(join(here, path), 'utf8'), { alternateCommentMode: true });
  root.resolveAll();
  write(name, typescriptOf(root, { source: path, required }));
}
write('etcd-schema', etcdSchemaOf(readFileSync(join(here, 'proto/etcd.proto'), 'utf8')));
// A file that an earlier checkout has generated would be compiled and published.
for (const file of readdirSync(join(here, 'src/generated'))) if (!written.has(file)) rmSync(join(here, 'src/generated', file));

function write(name, text) {
  written.add(`${name}.ts`);
  const target = join(here, `src/generated/${name}.ts`);
  // An unchanged file keeps its time stamp, so that incremental builds stay incremental.
  if (!existsSync(target) || readFileSync(target, 'utf8') !== text) writeFileSync(target, text);
}
