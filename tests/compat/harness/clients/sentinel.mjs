import { callRedis } from '@quorate/processes';
import { until } from '../until.mjs';

/** Resolves with the reply to `SENTINEL WORDS`, once the member has loaded its data. An error is reduced to its code, such as `-ERR`. */
export async function askSentinel(port, words) {
  const { reply } = await until('Sentinel has loaded its data', async () => {
    const reply = await callRedis({ port }, ['SENTINEL', ...words]).then(
      recordedForm,
      ({ message }) => `-${message.split(' ')[0]}`,
    );
    return reply !== '-LOADING' && { reply };
  });
  return reply;
}

/** Turns each list of fields into an object, so that it may gain fields. */
function recordedForm(reply) {
  if (!Array.isArray(reply)) return reply === null ? null : String(reply);
  const items = reply.map(recordedForm);
  if (!items.includes('name')) return items;
  return Object.fromEntries(items.flatMap((item, i) => (i % 2 === 0 ? [[item, items[i + 1]]] : [])));
}
