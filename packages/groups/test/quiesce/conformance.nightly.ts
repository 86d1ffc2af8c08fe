import { isLong, testConformance } from './conformance.ts';

testConformance(isLong);
