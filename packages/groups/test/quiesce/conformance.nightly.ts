import { isChaos, testConformance } from './conformance.ts';

testConformance(isChaos);
