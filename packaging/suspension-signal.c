/*
 * Has the runtime stop threads for a garbage collection by SIGURG instead of SIGRTMIN.
 *
 * The collecting thread signals each thread that has not stopped, again and again, and real-time signals queue. On a
 * saturated host a thread gets them faster than it handles them, never runs on to where it can stop, and the process
 * stands still for minutes (https://github.com/dotnet/runtime/issues/121623). Of a standard signal one at most is
 * pending. Nothing else in these programs uses either signal.
 */
#include <signal.h>

int __wrap___libc_current_sigrtmin(void)
{
    return SIGURG;
}
