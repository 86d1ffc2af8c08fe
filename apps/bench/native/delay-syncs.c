// delay-syncs MICROSECONDS COMMAND...: becomes the command, and delays every sync of the command and its descendants. A seccomp filter
// hands those system calls to a supervisor, so the delay applies to programs in any language. Needs Linux 5.19 or newer.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

// The flag SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, which older headers lack. Without the flag, each signal, such as Go's preemption,
// would start a delay anew.
#define WAIT_KILLABLE (1 << 5)
// The most syncs that wait at a time. The kernel holds further calls back.
#define CAPACITY 4096

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define ON_CALL(call, action) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1), RETURN(action)
// The filter loads the low half of the argument, which comes first on a little-endian machine.
#define ON_FLAGS(call, argument, flags) \
  BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 4), LOAD(args[argument]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, flags, 0, 1), \
      RETURN(SECCOMP_RET_USER_NOTIF), RETURN(SECCOMP_RET_ALLOW)
#define ABSENT (SECCOMP_RET_ERRNO | ENOSYS)
_Static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the machine must be little-endian");

// Each way of making a write durable is either delayed or refused, so that no system seems faster because it escapes the delay.
static struct sock_filter rules[] = {
    LOAD(nr),
    ON_CALL(SYS_fsync, SECCOMP_RET_USER_NOTIF),
    ON_CALL(SYS_fdatasync, SECCOMP_RET_USER_NOTIF),
    ON_CALL(SYS_syncfs, SECCOMP_RET_USER_NOTIF),
    ON_CALL(SYS_sync, SECCOMP_RET_USER_NOTIF),
    ON_FLAGS(SYS_msync, 2, MS_SYNC),
    ON_FLAGS(SYS_pwritev2, 5, RWF_DSYNC | RWF_SYNC),
    ON_FLAGS(SYS_openat, 2, O_DSYNC),
#ifdef SYS_open
    ON_FLAGS(SYS_open, 1, O_DSYNC),
#endif
    // A filter cannot see the arguments of these calls. Programs fall back to the calls above.
    ON_CALL(SYS_openat2, ABSENT),
    ON_CALL(SYS_io_setup, ABSENT),
    ON_CALL(SYS_io_uring_setup, ABSENT),
    RETURN(SECCOMP_RET_ALLOW),
};

static long long now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000000LL + now.tv_nsec;
}

static int is_open(int call) {
#ifdef SYS_open
  if (call == SYS_open) return 1;
#endif
  return call == SYS_openat;
}

// An answer fails only if its caller has ended, which needs no handling.
static void answer(int listener, struct seccomp_notif_resp response) { ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response); }

// All calls wait equally long, so the oldest is always due first.
static _Noreturn void supervise(int listener, long long delay_ns) {
  static struct { unsigned long long id; long long due_ns; } waiting[CAPACITY];
  for (unsigned long long first = 0, end = 0;;) {
    long long left_ns = first == end ? 0 : waiting[first % CAPACITY].due_ns - now_ns();
    if (first != end && left_ns <= 0) {
      answer(listener, (struct seccomp_notif_resp){.id = waiting[first++ % CAPACITY].id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE});
      continue;
    }
    struct pollfd calls = {.fd = listener, .events = end - first < CAPACITY ? POLLIN : 0};
    struct timespec left = {left_ns / 1000000000, left_ns % 1000000000};
    struct seccomp_notif call = {0};
    if (ppoll(&calls, 1, first == end ? NULL : &left, NULL) <= 0 || ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) continue;
    if (is_open(call.data.nr)) {
      fputs("E_SYNC_DELAY: a system opens a file with O_DSYNC or O_SYNC, whose writes cannot be delayed, so that call fails with EINVAL. "
            "Let the system call fdatasync, or leave out --sync-delay.\n", stderr);
      answer(listener, (struct seccomp_notif_resp){.id = call.id, .error = -EINVAL});
    } else {
      waiting[end % CAPACITY].id = call.id;
      waiting[end++ % CAPACITY].due_ns = now_ns() + delay_ns;
    }
  }
}

int main(int count, char **words) {
  if (count < 3) return 64;
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | WAIT_KILLABLE, &filter);
  if (listener < 0) return perror("seccomp"), 69;
  pid_t command = getpid(), supervisor = fork();
  if (supervisor < 0) return perror("fork"), 69;
  if (supervisor == 0) {
    // The supervisor lives exactly as long as the command, which still syncs after Ctrl-C has reached its process group.
    setsid();
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    prctl(PR_SET_TIMERSLACK, 1);
    if (getppid() != command) return 0;
    supervise(listener, atoll(words[1]) * 1000);
  }
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  execvp(words[2], words + 2);
  return perror(words[2]), 69;
}
