/** @deprecated Use the type of the state itself. */
export type StateView<State> = State;

/** @deprecated Use the type of the result itself. */
export type CopyOf<Result> = Result;
