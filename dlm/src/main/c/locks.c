/* Requesting, converting and releasing locks. Arguments are checked here, because the API reports errors at once. */
#include <errno.h>
#include <search.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "locks.h"

enum { NO_MODE = -1, KNOWN_FLAGS = 2 * LKF_TIMEOUT - 1, QUIET = 0x40000000 };
enum operation { ASKING = 1, UNLOCKING = 2 };
/* Offsets in the answer to an operation. */
enum { STATUS_AT = 4, MODE_AT = 8, FLAGS_AT = 9, VALUE_AT = 10 };

/* A caller's block may lie at any address: lvmlockd keeps it in an array of bytes. */
typedef struct dlm_lksb __attribute__((aligned(1))) status_block;

struct lock {
    uint32_t id;
    int mode;
    int pending;     /* bits of enum operation; both only during a forced unlock */
    bool cancelling;
    bool uses_value; /* whether the last request had LKF_VALBLK, which then applies to the unlock */
    status_block *status;
    void (*done)(void *);
    void *done_argument;
    void (*blocking)(void *);
    void *blocking_argument;
};

static int by_id(const void *one, const void *other) {
    return (int) ((const struct lock *) one)->id - (int) ((const struct lock *) other)->id;
}

static struct lock *find(struct handle *handle, uint32_t id) {
    struct lock **found = id > INT32_MAX ? NULL : tfind(&(struct lock) {.id = id}, &handle->locks, by_id);
    return found ? *found : NULL;
}

static struct lock *create(struct handle *handle) {
    static atomic_uint count;
    struct lock *lock = calloc(1, sizeof *lock);
    if (!lock) {
        return NULL;
    }
    /* Spread by process, so that another one, such as a forked child, is unlikely to draw the same id. */
    while (lock->id == 0 || find(handle, lock->id)) {
        lock->id = (getpid() * 2654435761u + ++count) & INT32_MAX;
    }
    lock->mode = NO_MODE;
    if (!tsearch(lock, &handle->locks, by_id)) {
        free(lock);
        return NULL;
    }
    return lock;
}

static void drop_if_over(struct handle *handle, struct lock *lock) {
    if (lock->mode == NO_MODE && !lock->pending) {
        tdelete(lock, &handle->locks, by_id);
        free(lock);
    }
}

static uint64_t request_id(const struct lock *lock, enum operation operation) {
    return (uint64_t) operation << 32 | lock->id;
}

static void run_callback(struct handle *handle, void (*callback)(void *), void *argument) {
    if (callback) {
        pthread_mutex_unlock(&handle->mutex);
        callback(argument);
        pthread_mutex_lock(&handle->mutex);
    }
}

static void complete(struct handle *handle, struct lock *lock, enum operation operation, int status) {
    lock->pending &= ~operation;
    lock->cancelling = false;
    bool awaited = wake(handle, request_id(lock, operation), status);
    if (lock->pending) {
        return; /* overtaken by a forced unlock, which reports for both */
    }
    struct lock ended = *lock;
    drop_if_over(handle, lock);
    ended.status->sb_status = status;
    run_callback(handle, awaited ? NULL : ended.done, ended.done_argument);
}

static void deliver_to_lock(struct handle *handle, const struct frame *frame) {
    if (frame->kind == EVENT) {
        struct lock *holder = frame->type == BLOCKING_EVENT ? find(handle, number_at(frame->payload, 4)) : NULL;
        if (holder && !(holder->pending & UNLOCKING)) {
            run_callback(handle, holder->blocking, holder->blocking_argument);
        }
        return;
    }
    struct lock *lock = find(handle, (uint32_t) frame->id);
    uint64_t operation = frame->id >> 32;
    /* An answer to what was not asked must not drop a lock that somebody waits for. */
    if (!lock || operation > UNLOCKING || !(lock->pending & operation)) {
        return;
    }
    int status = refusal_of(frame);
    if (!status) {
        status = number_at(frame->payload + STATUS_AT, 4);
        lock->mode = (signed char) frame->payload[MODE_AT];
        lock->status->sb_flags = frame->payload[FLAGS_AT];
        if (frame->length == VALUE_AT + DLM_LVB_LEN && lock->status->sb_lvbptr) {
            memcpy(lock->status->sb_lvbptr, frame->payload + VALUE_AT, DLM_LVB_LEN);
        }
    }
    complete(handle, lock, operation, status);
}

/* Ends all pending operations with the handle's error. */
static void fail_locks(struct handle *handle) {
    while (handle->locks && !handle->closed) {
        struct lock *lock = *(struct lock **) handle->locks;
        lock->mode = NO_MODE;
        if (lock->pending) {
            complete(handle, lock, lock->pending & ASKING ? ASKING : UNLOCKING, handle->error);
        } else {
            drop_if_over(handle, lock);
        }
    }
}

const struct listener lock_listener = {.received = deliver_to_lock, .failed = fail_locks};

/* Waits for an operation, and returns the error of the call. Programs rely on how the two libraries differ here. */
static int finish(struct handle *handle, uint64_t id, status_block *block) {
    int status = block->sb_status = await(handle, id);
#ifdef LIBDLM_LT
    return status == EUNLOCK ? 0 : status;
#else
    return status == ENOMEM || status == handle->error ? status : 0;
#endif
}

static bool has_all(uint32_t flags, uint32_t wanted) {
    return (flags & wanted) == wanted;
}

static bool are_valid(uint32_t mode, uint32_t flags) {
    return mode <= LKM_EXMODE && !(flags & (LKF_CANCEL | LKF_FORCEUNLOCK))
        && !(flags & (flags & LKF_CONVERT ? LKF_ORPHAN : LKF_QUECVT | LKF_CONVDEADLK))
        && !has_all(flags, LKF_CONVDEADLK | LKF_NOQUEUE) && !has_all(flags, LKF_ALTPR | LKF_ALTCW)
        && !(flags & LKF_EXPEDITE && (mode != LKM_NLMODE || flags & (LKF_CONVERT | LKF_NOQUEUE)));
}

static int check_conversion(const struct lock *lock, int mode, uint32_t flags) {
    if (!lock) {
        return ENOENT;
    }
    bool asks_more = mode > lock->mode || (lock->mode == LKM_PRMODE && mode == LKM_CWMODE);
    return lock->pending ? EBUSY : flags & LKF_QUECVT && !asks_more ? EINVAL : 0;
}

static int send_request(struct handle *handle, const struct lock *lock, uint32_t mode, uint32_t flags,
                        const void *name, unsigned int length, uint64_t centiseconds) {
    struct frame request = {.type = flags & LKF_CONVERT ? CONVERT : LOCK, .id = request_id(lock, ASKING)};
    put_number(&request, lock->id, 4);
    if (request.type == LOCK) {
        put_number(&request, strlen(handle->name), 1);
        put_bytes(&request, handle->name, strlen(handle->name));
        put_number(&request, length, 1);
        put_bytes(&request, name, length);
    }
    put_number(&request, mode, 1);
    /* Only for a lock whose notifications cannot be wanted later: not by an adopter, nor after a failed conversion. */
    bool quiet = !lock->blocking && !(flags & (LKF_PERSISTENT | LKF_CONVERT)) && mode == LKM_EXMODE;
    put_number(&request, (flags & KNOWN_FLAGS) | (quiet ? QUIET : 0), 4);
    if (flags & LKF_TIMEOUT) {
        put_number(&request, centiseconds > INT32_MAX ? INT32_MAX : centiseconds, 4);
    }
    if (flags & LKF_VALBLK) {
        put_bytes(&request, lock->status->sb_lvbptr, DLM_LVB_LEN);
    }
    return send_frame(handle->fd, &request);
}

/* A broken connection is reported through the request that precedes this. */
static void join_transaction(struct handle *handle, const struct lock *lock, uint64_t transaction) {
    struct frame event = {.kind = EVENT, .type = JOIN_TRANSACTION};
    put_record(&event, 2);
    put_number_field(&event, "lock", lock->id);
    put_number_field(&event, "transaction", transaction);
    send_frame(handle->fd, &event);
}

int dlm_ls_lockx(dlm_lshandle_t space, uint32_t mode, status_block *status, uint32_t flags, const void *name,
                 unsigned int length, uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *),
                 uint64_t *transaction, uint64_t *centiseconds) {
    struct handle *handle = space;
    bool converts = flags & LKF_CONVERT;
    if (!handle) {
        return result(ENOTCONN);
    }
    if (!status || parent || !are_valid(mode, flags) || !(done || flags & LKF_WAIT)
            || (flags & LKF_VALBLK && !status->sb_lvbptr)
            || (converts ? !status->sb_lkid : !name || !length || length > DLM_RESNAME_MAXLEN)) {
        return result(EINVAL);
    }
    pthread_testcancel(); /* else a thread that only takes locks could never be cancelled */
    enter(handle);
    if (handle->error) {
        return leave(handle, handle->error);
    }
    struct lock *lock = converts ? find(handle, status->sb_lkid) : create(handle);
    int error = converts ? check_conversion(lock, mode, flags) : lock ? 0 : ENOMEM;
    if (error) {
        return leave(handle, error);
    }
    lock->status = status;
    lock->done = done;
    /* lvmlockd adopts with the address 1 for its callbacks, because the kernel refuses NULL. */
    lock->blocking = (uintptr_t) blocking == 1 ? NULL : blocking;
    lock->done_argument = lock->blocking_argument = argument;
    lock->uses_value = flags & LKF_VALBLK && !(flags & LKF_ORPHAN);
    error = send_request(handle, lock, mode, flags, name, length, centiseconds ? *centiseconds : 0);
    if (error) {
        drop_if_over(handle, lock);
        return leave(handle, error);
    }
    if (transaction) {
        join_transaction(handle, lock, *transaction);
    }
    lock->pending = ASKING;
    status->sb_lkid = lock->id;
    status->sb_status = EINPROG;
    if (flags & LKF_ORPHAN) {
        error = await(handle, request_id(lock, ASKING));
        status->sb_lkid = error ? 0 : status->sb_lkid;
    } else if (flags & LKF_WAIT) {
        error = finish(handle, request_id(lock, ASKING), status);
    }
    return leave(handle, error);
}

int dlm_ls_lock(dlm_lshandle_t space, uint32_t mode, status_block *status, uint32_t flags, const void *name,
                unsigned int length, uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *),
                void *range) {
    return range ? result(ENOSYS)
        : dlm_ls_lockx(space, mode, status, flags, name, length, parent, done, argument, blocking, NULL, NULL);
}

int dlm_ls_lock_wait(dlm_lshandle_t space, uint32_t mode, status_block *status, uint32_t flags, const void *name,
                     unsigned int length, uint32_t parent, void *argument, void (*blocking)(void *), void *range) {
    return dlm_ls_lock(space, mode, status, flags | LKF_WAIT, name, length, parent, NULL, argument, blocking, range);
}

static int check_unlock(const struct lock *lock, uint32_t flags) {
    if (!lock) {
        return ENOENT;
    }
    if (!(flags & (LKF_CANCEL | LKF_FORCEUNLOCK))) {
        return lock->pending ? EBUSY : 0;
    }
    return lock->pending & UNLOCKING || (flags & LKF_CANCEL && lock->cancelling) ? EINVAL : 0;
}

static int send_unlock(struct handle *handle, const struct lock *lock, uint32_t flags, const status_block *status) {
    /* A cancellation needs no answer: it shows in the answer to the cancelled request. */
    struct frame request = {.kind = flags & LKF_CANCEL ? EVENT : REQUEST, .type = UNLOCK,
                            .id = request_id(lock, UNLOCKING)};
    bool writes = (lock->uses_value || flags & LKF_VALBLK) && !(flags & LKF_CANCEL) && status->sb_lvbptr;
    put_number(&request, lock->id, 4);
    put_number(&request, (flags & ~(LKF_WAIT | LKF_VALBLK)) | (writes ? LKF_VALBLK : 0), 4);
    if (writes) {
        put_bytes(&request, status->sb_lvbptr, DLM_LVB_LEN);
    }
    return send_frame(handle->fd, &request);
}

int dlm_ls_unlock(dlm_lshandle_t space, uint32_t id, uint32_t flags, status_block *status, void *argument) {
    struct handle *handle = space;
    if (!handle) {
        return result(ENOTCONN);
    }
    if (!id || !status || flags & ~(LKF_CANCEL | LKF_VALBLK | LKF_IVVALBLK | LKF_FORCEUNLOCK | LKF_WAIT)
            || has_all(flags, LKF_CANCEL | LKF_FORCEUNLOCK)) {
        return result(EINVAL);
    }
    enter(handle);
    struct lock *lock = find(handle, id);
    int error = handle->error ? handle->error : check_unlock(lock, flags);
    if (error || (flags & LKF_CANCEL && !lock->pending) || (error = send_unlock(handle, lock, flags, status))) {
        return leave(handle, error);
    }
    enum operation awaited = flags & LKF_CANCEL ? ASKING : UNLOCKING;
    lock->cancelling = flags & LKF_CANCEL;
    lock->pending |= awaited;
    lock->done_argument = argument ? argument : lock->done_argument;
    lock->status = status;
    status->sb_lkid = id;
    status->sb_status = EINPROG;
    return leave(handle, flags & LKF_WAIT ? finish(handle, request_id(lock, awaited), status) : 0);
}

int dlm_ls_unlock_wait(dlm_lshandle_t space, uint32_t id, uint32_t flags, status_block *status) {
    return dlm_ls_unlock(space, id, flags | LKF_WAIT, status, NULL);
}

int dlm_ls_deadlock_cancel(dlm_lshandle_t space, uint32_t id, uint32_t flags) {
    struct handle *handle = space;
    (void) flags;
    if (!handle) {
        return result(ENOTCONN);
    }
    struct frame event = {.kind = EVENT, .type = CANCEL_DEADLOCKED};
    put_record(&event, 1);
    put_number_field(&event, "lock", id);
    enter(handle);
    return leave(handle, find(handle, id) ? send_frame(handle->fd, &event) : ENOENT);
}
