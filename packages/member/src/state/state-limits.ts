// The limits of one object and one list of a state. They are checked before an entry is logged, and never when it is applied.

/**
 * V8 refuses an object its 8,388,608th key. Long before that, it blocks the event loop whenever it enlarges the object's hash table or lists
 * the keys. At this limit those take about 0.1 s and 0.3 s.
 */
export const maxObjectKeys = 400_000;

/** V8 ends the process when a list grows beyond about 112 million items, and copies the whole list whenever it needs more room. */
export const maxListItems = 10_000_000;
