import { seedRunner, testFailedSeeds } from './fixtures/seeds.ts';

testFailedSeeds(seedRunner());
