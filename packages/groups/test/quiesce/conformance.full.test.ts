import { isLong, testConformance } from './conformance.ts';

// conformance.nightly.ts covers the long cases.
testConformance((title) => !isLong(title));
