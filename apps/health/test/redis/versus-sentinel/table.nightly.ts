import { compareWithSentinel } from './compare.ts';
import { situations } from './situations.ts';

compareWithSentinel(situations);
