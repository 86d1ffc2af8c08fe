// The child process in which the studies run their trials, and with them a config's code.
import { serveRequests } from '../../measure/child/serve-requests.ts';
import { runAdviceTrial as advice } from '../advise/advice-trial.ts';
import { offerOf as offer } from '../advise/offers.ts';
import { simulateLatency as latency } from '../distance/simulate-latency.ts';
import { faultTrial as fault } from '../faults/fault-trial.ts';
import { runTrials as literature } from '../literature/run-trials.ts';
import { measureTimers as timers } from '../timeouts/measure-timers.ts';
import type { TrialRequests } from './trials.ts';

serveRequests<TrialRequests<never, unknown>>({ advice, offer, latency, fault, literature, timers });
