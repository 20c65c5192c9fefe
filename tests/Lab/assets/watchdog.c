/*
 * Preloaded into a core, it lets a plain file pass for a watchdog that never resets the host. That is enough where a
 * test cuts the power itself. .NET finds ioctl(2) by dlsym(3), so that is what has to be replaced.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <linux/watchdog.h>
#include <string.h>
#include <sys/ioctl.h>

static int control(int file, unsigned long request, void *data)
{
    static int timeout;
    switch (request) {
    case WDIOC_GETSUPPORT:
        *(struct watchdog_info *)data = (struct watchdog_info){WDIOF_MAGICCLOSE, 0, "file"};
        return 0;
    case WDIOC_SETTIMEOUT:
        timeout = *(int *)data;
        return 0;
    case WDIOC_GETTIMEOUT:
        *(int *)data = timeout;
        return 0;
    case WDIOC_KEEPALIVE:
        return 0;
    default:
        return ioctl(file, request, data);
    }
}

void *dlsym(void *library, const char *name)
{
    void *(*next)(void *, const char *) = dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.34");
    return strcmp(name, "ioctl") == 0 ? (void *)control : next(library, name);
}
