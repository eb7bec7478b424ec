/* The functions that work in the lockspace "default". */
#include <errno.h>
#include <string.h>

#include "lockspace.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct handle *shared;
/*
 * A program that begins with lock_resource expects a thread for callbacks. It starts only when one is needed, so that
 * programs without callbacks can still fork.
 */
static bool thread_owed;

enum use { PLAIN, SIMPLE_API, CALLBACKS, OWN_DISPATCH };

static struct handle *default_space(enum use use) {
    defer_cancellation();
    pthread_mutex_lock(&mutex);
    if (!shared) {
        shared = open_handle(OPEN_LOCKSPACE, "default", 0, 0);
        thread_owed = shared && use == SIMPLE_API;
    }
    struct handle *space = shared;
    if (thread_owed && use == CALLBACKS && dlm_ls_pthread_init(space)) {
        space = NULL;
    } else if (use == CALLBACKS || use == OWN_DISPATCH) {
        thread_owed = false;
    }
    pthread_mutex_unlock(&mutex);
    allow_cancellation();
    return space;
}

int dlm_lock(uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name, unsigned int length,
             uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *), void *range) {
    struct handle *space = default_space(done || blocking ? CALLBACKS : PLAIN);
    return space ? dlm_ls_lock(space, mode, status, flags, name, length, parent, done, argument, blocking, range) : -1;
}

int dlm_unlock(uint32_t id, uint32_t flags, struct dlm_lksb *status, void *argument) {
    struct handle *space = default_space(flags & LKF_WAIT ? PLAIN : CALLBACKS);
    return space ? dlm_ls_unlock(space, id, flags, status, argument) : -1;
}

int dlm_lock_wait(uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name, unsigned int length,
                  uint32_t parent, void *argument, void (*blocking)(void *), void *range) {
    return dlm_lock(mode, status, flags | LKF_WAIT, name, length, parent, NULL, argument, blocking, range);
}

int dlm_unlock_wait(uint32_t id, uint32_t flags, struct dlm_lksb *status) {
    return dlm_unlock(id, flags | LKF_WAIT, status, NULL);
}

int lock_resource(const char *name, int mode, int flags, int *id) {
    if (!name || !id) {
        return result(EINVAL);
    }
    struct dlm_lksb status = {.sb_lkid = flags & LKF_CONVERT ? *id : 0};
    if (!default_space(SIMPLE_API) || dlm_lock_wait(mode, &status, flags, name, strlen(name), 0, NULL, NULL, NULL)) {
        return -1;
    }
    *id = status.sb_lkid;
    return result(status.sb_status);
}

int unlock_resource(int id) {
    struct dlm_lksb status = {0};
    return dlm_unlock_wait(id, 0, &status) ? -1 : result(status.sb_status == EUNLOCK ? 0 : status.sb_status);
}

int dlm_get_fd(void) {
    struct handle *space = default_space(OWN_DISPATCH);
    return space ? dlm_ls_get_fd(space) : -1;
}

int dlm_pthread_init(void) {
    struct handle *space = default_space(OWN_DISPATCH);
    return space ? dlm_ls_pthread_init(space) : -1;
}

int dlm_pthread_cleanup(void) {
    pthread_mutex_lock(&mutex);
    struct handle *space = shared;
    shared = NULL;
    pthread_mutex_unlock(&mutex);
    return space ? dlm_close_lockspace(space) : 0;
}
