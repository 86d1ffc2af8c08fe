import { run } from '../processes.mjs';
import { askDynamo } from './dynamo.mjs';
import { askEtcdctl } from './etcdctl.mjs';
import { askRoute, http, post } from './http.mjs';
import { withoutUnstored } from './recorded-form.mjs';
import { askSentinel } from './sentinel.mjs';
import { askZooKeeper } from './zookeeper.mjs';

/** The port for ZooKeeper's or Sentinel's clients is 30 above that for HTTP. */
const otherPort = (url) => Number(new URL(url).port) + 30;

/** Resolves with a member's answer, in the form in which answers are recorded. The README lists the kinds of questions. */
export async function ask(url, question) {
  if (typeof question === 'string') return JSON.parse((await http(url + question)).text);
  if (Array.isArray(question)) return askEtcdctl(url, question);
  if ('call' in question) return askRoute(url, question);
  if ('post' in question) return askByPost(url, question);
  if ('metric' in question) return askMetric(url, question.metric);
  if ('dynamo' in question) return askDynamo(url, question);
  if ('sentinel' in question) return askSentinel(otherPort(url), question.sentinel);
  if ('zookeeper' in question) return withoutUnstored(await askZooKeeper(otherPort(url), question));
  const [command, ...flags] = question.run ?? question.refused;
  const { code, stderr } = await run(command, flags);
  if ('refused' in question) return [code, /\bE_[A-Z_]+/u.exec(stderr)?.[0]];
  return code === 0 ? 0 : `${code}: ${stderr}`;
}

async function askByPost(url, { post: path, body = {} }) {
  return withoutUnstored({ ...(await post(url, path, body)), header: undefined, message: undefined });
}

async function askMetric(url, series) {
  const { text } = await http(`${url}/metrics`);
  const line = text.split('\n').find((one) => one.startsWith(`${series} `));
  return { value: Number(line?.slice(series.length)) };
}
