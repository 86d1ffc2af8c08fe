import { betweenCommands, type Member } from '../../agent/member.ts';
import type { Call } from '../call.ts';
import { jsonList, type JsonList, type Read, type ReadResult } from './read.ts';

const chunkLength = 64 * 1024;
/** Each streamed response keeps the records of its result alive, even if the state has replaced them. */
const maxStreams = 16;
/** A client that does not accept a chunk within this time is disconnected, so that another one gets its turn. */
const chunkTimeoutMs = 10_000;

/** Sets the headers that Consul's clients expect of every read. */
export function setReadHeaders({ response, member }: Call, index: number): void {
  const hasLeader = member.replica.hooks?.progress().hasLeader ?? member.replica.status().leader !== undefined;
  response.setHeader('X-Consul-Index', Math.max(index, 1));
  response.setHeader('X-Consul-KnownLeader', String(hasLeader));
  response.setHeader('X-Consul-LastContact', 0);
}

/** Sends the results of reads. Long lists go out in chunks, to a few clients at a time, so that slow readers cost bounded memory. */
export class ResultSender {
  readonly #member: Member;
  /** The reads that wait for their turn. They hold no result, and are evaluated again. */
  readonly #queued = new Set<Read>();
  #streams = 0;

  constructor(member: Member) {
    this.#member = member;
  }

  send(read: Read, result: ReadResult = read.evaluate(this.#member.machine.state)): void {
    const { call } = read;
    if (call.isOver) return;
    const { status = 200, json, raw, list = Array.isArray(json) ? jsonList(json) : undefined } = result;
    setReadHeaders(call, result.index);
    if (list === undefined)
      return json === undefined ? call.send(status, raw) : call.send(status, JSON.stringify(json), jsonType);
    const first = chunkOf(list, 0);
    if (first.end === list.length) return call.send(status, first.text, jsonType);
    if (this.#streams === maxStreams) {
      this.#queued.add(read);
      return void call.response.on('close', () => this.#queued.delete(read));
    }
    call.response.writeHead(status, { 'Content-Type': jsonType });
    this.#stream(call, list, first);
  }

  #stream(call: Call, list: JsonList, first: Chunk): void {
    const { response } = call;
    const { host } = this.#member;
    let timer: { cancel(): void } | undefined;
    const write = ({ text, end }: Chunk): void => {
      timer?.cancel();
      timer = host.at(host.monotonicMs() + chunkTimeoutMs, () => response.destroy());
      if (end === list.length) response.end(text);
      else
        response.write(text, () =>
          host.endOfTurn(() => response.destroyed || call.proceed(undefined, () => write(chunkOf(list, end)))),
        );
    };
    this.#streams++;
    response.on('close', () => {
      timer?.cancel();
      this.#streams--;
      betweenCommands(this.#member, () => {
        for (const read of this.#queued) {
          if (this.#streams === maxStreams) break;
          this.#queued.delete(read);
          read.call.proceed(undefined, () => this.send(read));
        }
      });
    });
    write(first);
  }
}

const jsonType = 'application/json';

interface Chunk {
  readonly text: string;
  /** The position of the first item that is left for the next chunk. */
  readonly end: number;
}

function chunkOf(list: JsonList, start: number): Chunk {
  const [open, close] = list.isObject ? ['{', '}'] : ['[', ']'];
  let text = start === 0 ? open : '';
  let end = start;
  for (; end < list.length && text.length < chunkLength; end++) text += `${end === 0 ? '' : ','}${list.textAt(end)}`;
  return { text: end === list.length ? `${text}${close}` : text, end };
}
