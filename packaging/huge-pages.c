/*
 * Asks for huge pages for the zeroed data of mkctl, into which the runtime unpacks its tables at every start. That
 * saves some thousand page faults on a host that gives such pages only on request, and changes nothing on others.
 */
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

/* Set by the linker; see end(3). */
extern char _edata[], _end[];

__attribute__((constructor)) static void advise_huge_pages(void)
{
    uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    uintptr_t begin = ((uintptr_t)_edata + page - 1) / page * page;

    madvise((void *)begin, (uintptr_t)_end - begin, MADV_HUGEPAGE);
}
