/* Opening a lockspace. */
#ifndef QUORATE_LOCKSPACE_H
#define QUORATE_LOCKSPACE_H

#include "handle.h"

#pragma GCC visibility push(hidden)

/* Connects and sends the first request; NULL, with errno, if either fails. */
struct handle *open_handle(enum request_type how, const char *name, uint32_t flags, mode_t permissions);

#pragma GCC visibility pop

#endif
