/* The locks of a handle. */
#ifndef QUORATE_LOCKS_H
#define QUORATE_LOCKS_H

#include "handle.h"

#pragma GCC visibility push(hidden)

/* Completes operations when their answers come, or the connection fails. */
extern const struct listener lock_listener;

#pragma GCC visibility pop

#endif
