import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { formatLink, parseLink, Recorder, runScenario } from '@quorate/playground';
import type { Link, ProtocolName } from '@quorate/playground';
import { skipStaleMembers } from '@quorate/simulator/internal';
import type { Observer, SimulationContext } from '@quorate/simulator';
import type { Executor } from '../campaign/task.ts';
import { loadCore } from '../check/core-under-test.ts';
import { nodeCrc32 } from '../node-crc32.ts';
import { protocolNamed, protocolNames } from '../protocols.ts';
import { OwnLanes, ownProtocols } from '../view/own-lanes.ts';
import type { LaneConfig } from '../view/own-lanes.ts';
import { readPage, servePage } from '../view/page-server.ts';
import { chosenPlan } from './chosen-plan.ts';
import type { ChosenPlan } from './chosen-plan.ts';
import type { CommandInput, CommandIo } from './command-io.ts';

/** The command line of `view`. `run` is a link or a lesson's name. */
interface ViewInput extends CommandInput {
  readonly given: ReadonlySet<string>;
  readonly run: string | undefined;
  /** Replaces `config` if the module is a config of `quorate-bench`. */
  readonly systems?: LaneConfig;
}

/** What the page opens with: the fragment of its URL, and the file of a seed or the config whose protocols get lanes. */
interface View {
  readonly fragment: string;
  readonly seedFile?: string;
  readonly config?: LaneConfig;
}

/** Why nothing can be shown. */
interface Refusal {
  readonly problem: string;
  readonly exit: number;
}

/** `quorate-sim view`: serves the playground until it is interrupted. Returns the exit code. */
export async function viewCommand(input: ViewInput, executorFor: (jobs: number) => Executor, io: CommandIo): Promise<number> {
  const view = await viewOf(input, io);
  const lanes = 'config' in view ? new OwnLanes(view.config, executorFor(1)) : undefined;
  const refusal = 'problem' in view ? view : await serve(view, lanes, Number(input.values.get('port')), io);
  await lanes?.close();
  if (refusal !== undefined) io.stderr(`${refusal.problem}\n`);
  return refusal?.exit ?? 0;
}

async function viewOf({ values, config, given, run, systems }: ViewInput, io: CommandIo): Promise<View | Refusal> {
  const hasSeedFlag = [...given].some((flag) => flag !== 'port' && flag !== 'config');
  const showsSeedOfConfig =
    config !== undefined && run === undefined && (hasSeedFlag || config.fuzzer.options.replay !== undefined);
  if (showsSeedOfConfig || values.has('seed') || values.get('plan') !== '') {
    const chosen = await chosenPlan(values, config);
    return 'problem' in chosen ? chosen : seedView(chosen, io);
  }
  if (given.has('parts')) return partsView(String(values.get('parts')), run, io);
  if (systems !== undefined && systems.names.length > 0) return lanesView(systems, run, io);
  if (config === undefined) return scenarioView(run, io);
  const names = ownProtocols(config);
  if (names.length === 0) {
    const advice = run === undefined ? 'pass --seed N or --plan FILE to see a run of its state' : 'remove --config';
    return { problem: `E_FLAG_MISSING: ${config.path} has no core to play. Add one to its protocols, or ${advice}.`, exit: 64 };
  }
  return lanesView({ path: config.path, names }, run, io);
}

async function partsView(path: string, run: string | undefined, io: CommandIo): Promise<View | Refusal> {
  if (!existsSync(path)) return { problem: `E_FILE: there is no file ${resolve(path)}. Correct --parts.`, exit: 74 };
  const core = await loadCore({ parts: path });
  if ('problem' in core) return { ...core, exit: 65 };
  const { name } = core.protocol;
  // A variant of a built-in core keeps the name of that core, which has a lane already.
  return lanesView({ path, names: [protocolNamed(name) === undefined ? name : `your ${name}`], isParts: true }, run, io);
}

function lanesView(config: LaneConfig, run: string | undefined, io: CommandIo): View | Refusal {
  const view = scenarioView(run, io);
  if ('problem' in view) return view;
  const unused = config.isParts === true ? "the module's storage or transport" : "the config's state or storage";
  io.stderr(`Further lanes: ${config.names.join(', ')}. They run the page's requests and faults, not ${unused}.\n`);
  return { ...view, config };
}

function scenarioView(run: string | undefined, io: CommandIo): View | Refusal {
  if (run === undefined) return { fragment: '' };
  const link = parseLink(/[#=/]/u.test(run) ? run : `lesson=${run}`);
  if (!('problem' in link)) return linkView(link, io);
  // A shell cuts a link at its first "&", unless it is quoted.
  const advice = existsSync(run) ? ' Pass a plan file with --plan.' : /check=\w*$/u.test(run) ? ' Put the link in quotes.' : '';
  return { problem: `E_FORMAT: ${link.problem}${advice}`, exit: 65 };
}

/** A seed runs here and not in the page, which has neither the services nor the state of a config. */
function seedView({ subject, plan, note }: ChosenPlan, { stderr }: CommandIo): View | Refusal {
  if (!('run' in subject))
    return {
      problem: `E_USAGE: the page cannot show ${subject.names.workload}. Use "quorate-sim replay" for a trace.`,
      exit: 64,
    };
  if (note !== undefined) stderr(`${note}\n`);
  const { protocol, workload } = subject.names;
  const recorder = new Recorder(protocol);
  const report = subject.run(plan, { watch: (scene) => [recorder.watch(scene)] });
  const recording = recorder.finish(report);
  const { traceHash, violation, fromMs } = recording;
  const verdict = violation === undefined ? 'no invariant was violated' : `${violation.invariant} was violated`;
  const kept = fromMs === 0 ? '' : `, from ${fromMs.toFixed(0)} ms on`;
  const title = `${protocol}, ${workload}, seed ${plan.seed}${kept}: ${verdict}`;
  stderr(`${title}; trace hash ${traceHash}\n`);
  return { fragment: '#seed', seedFile: JSON.stringify({ title, details: report.describe?.() ?? '', recording }) };
}

/** The page runs the link itself. This run also checks each protocol's own invariants, and gives the hashes to compare. */
function linkView(link: Link, { stderr }: CommandIo): View {
  for (const name of protocolNames as readonly ProtocolName[]) {
    const watch = (scene: SimulationContext): readonly Observer[] =>
      protocolNamed(name)?.invariants(scene).map(skipStaleMembers) ?? [];
    const { traceHash, violation } = runScenario(link.scenario, name, { crc32: nodeCrc32, watch });
    const verdict =
      violation === undefined ? '' : `; ${violation.invariant} at ${violation.atMs.toFixed(1)} ms: ${violation.text}`;
    stderr(`${name}: trace hash ${traceHash}${verdict}\n`);
  }
  return { fragment: `#${formatLink(link)}` };
}

async function serve(
  { fragment, seedFile }: View,
  lanes: OwnLanes | undefined,
  port: number,
  io: CommandIo,
): Promise<Refusal | undefined> {
  let files: ReturnType<typeof readPage>;
  try {
    files = readPage();
  } catch (error) {
    return {
      problem: `E_FILE: the page cannot be read (${(error as Error).message}). In a checkout, run "npm run build".`,
      exit: 74,
    };
  }
  if (seedFile !== undefined) files.set('/seed.json', seedFile);
  if (lanes !== undefined) files.set('/index.html', lanes.announcedIn(String(files.get('/index.html'))));
  const server = await servePage(files, port, lanes?.answer.bind(lanes)).catch((error: unknown) => error as Error);
  if (server instanceof Error)
    return { problem: `E_LISTEN: port ${port} cannot be opened (${server.message}). Choose another, or omit --port.`, exit: 74 };
  const removeHandler = io.onInterrupt(() => server.close().closeAllConnections());
  io.stdout(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${fragment}\n`);
  io.stderr('Open this URL in a browser. Ctrl-C stops the server.\n');
  await once(server, 'close');
  removeHandler();
  return undefined;
}
