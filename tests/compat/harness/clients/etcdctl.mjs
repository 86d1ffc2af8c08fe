import { etcdctl } from '@quorate/processes';
import { shortened } from './recorded-form.mjs';

/** Resolves with the JSON that etcdctl prints for these arguments, or with its `error`. Some subcommands print only a `text`. */
export async function askEtcdctl(url, words) {
  const flags = ['--dial-timeout=20s', '--command-timeout=20s', '-w=json'];
  const { code, stdout, stderr } = await etcdctl([...flags, ...words], { endpoints: [url] });
  if (code !== 0) return { error: /"error":"([^"]*)"/u.exec(stderr)?.[1] ?? stderr };
  if (!stdout.startsWith('{')) return { text: stdout };
  const { header, ...answer } = JSON.parse(stdout, (_name, value) => shortened(value));
  // The rest of the header says who answered and in which term, which is not stored.
  return { ...answer, header: header && { cluster_id: header.cluster_id, revision: header.revision } };
}
