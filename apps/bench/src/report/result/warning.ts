/** A caveat that applies to a result. */
export interface Warning {
  readonly code:
    | 'disturbed'
    | 'not-steady'
    | 'no-confidence'
    | 'machine'
    | 'load-generator'
    | 'durability'
    | 'lost-operations'
    | 'rate-missed';
  /** The id of the affected cell, or undefined if the warning applies to the whole run. */
  readonly cell: string | undefined;
  readonly text: string;
}

/** A measurement that is missing from a result, with the reason. */
export interface NotMeasured {
  readonly what: string;
  readonly why: string;
  /** Present if the reason is a defect of a system or a workload. The result then has no figures for it. */
  readonly fault?: FaultReport;
}

/** A system or a workload that is faulty. */
export interface FaultReport {
  readonly of: 'system' | 'workload';
  readonly name: string;
  readonly kind: FaultKind;
}

/** `threw` includes a process that exits. Only the simulator checks invariants. */
export type FaultKind = 'threw' | 'hung' | 'lost-writes' | 'violated-invariant';
