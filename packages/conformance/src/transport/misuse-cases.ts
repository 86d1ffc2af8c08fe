import { encodeText } from '@quorate/interface';
import { expectEqual, expectThat, throwsUsage } from '../expectation.ts';
import type { TestNetwork } from './test-network.ts';
import type { TransportCase } from './transport-case.ts';

/** Cases about a caller that breaks the contract, which a member never does. */
export const misuseCases: readonly TransportCase[] = [
  { name: 'refuses a frame that is not an array of Uint8Array, and keeps the link', needs: [], check: refusesChunks },
  { name: 'refuses to start with a hello that is not a Uint8Array', needs: [], check: refusesHello },
];

async function refusesChunks(network: TestNetwork): Promise<void> {
  const [one, two] = await network.linked();
  const bytes = encodeText('abc');
  for (const chunks of [bytes, 'abc', ['abc'], [bytes, Uint16Array.of(300)], [bytes, new ArrayBuffer(3)], [[300]], [bytes, null]])
    expectThat(
      throwsUsage(() => one.sendBytes(one.linkTo(2), chunks as never)),
      `send throws E_USAGE for ${JSON.stringify(chunks)}`,
    );
  await network.deliver(one, two, 'valid');
  for (const frame of two.received) expectEqual(frame.bytes, encodeText('valid'), 'no part of a refused frame arrives');
  expectThat(one.count('down') === 0 && two.count('down') === 0, 'a refused frame does not close the link');
}

async function refusesHello(network: TestNetwork): Promise<void> {
  const endpoint = network.endpoint(1);
  const handlers = Object.create(endpoint, { hello: { value: 'abc' } }) as typeof endpoint;
  expectThat(
    throwsUsage(() => endpoint.end.transport.start(handlers, () => undefined)),
    'start throws E_USAGE for a string as hello',
  );
  expectEqual(await network.start(endpoint), undefined, 'a transport can start after it has refused to');
}
