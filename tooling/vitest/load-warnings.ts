/** Late timers, a slow call, a slow disk and a saturated link tell of the machine's load, and not of the test. */
export const ofLoad: RegExp =
  /a timer fired|have overrun the time slice|E_DISK_STALLED|the disk has fallen behind|is saturated at|is slow/u;
