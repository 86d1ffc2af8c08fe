import { isChaos, testConformance } from './conformance.ts';

// conformance.nightly.ts covers the other seeds.
testConformance((title) => !isChaos(title) || title.includes('(seed 1)'));
