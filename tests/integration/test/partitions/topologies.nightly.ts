import { testTopologies } from './topologies.ts';

testTopologies(5, 1);
