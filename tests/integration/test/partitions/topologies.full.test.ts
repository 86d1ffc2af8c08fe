import { testTopologies } from './topologies.ts';

testTopologies(3, 1);
testTopologies(5, 199);
