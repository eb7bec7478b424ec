#include "handle.h"

#include <errno.h>
#include <poll.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

struct waiter {
    uint64_t id;
    int status;
    struct waiter *next;
};

/* dlm_dispatch gets only a descriptor. This mutex is taken before that of a handle. */
static pthread_mutex_t handles_mutex = PTHREAD_MUTEX_INITIALIZER;
static struct handle *handles;

int result(int error) {
    if (error) {
        errno = error;
    }
    return error ? -1 : 0;
}

static __thread int deferrals, cancel_state;

void defer_cancellation(void) {
    if (deferrals++ == 0) {
        pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancel_state);
    }
}

void allow_cancellation(void) {
    if (--deferrals == 0) {
        pthread_setcancelstate(cancel_state, NULL);
    }
}

void enter(struct handle *handle) {
    defer_cancellation();
    pthread_mutex_lock(&handle->mutex);
    handle->references++;
}

int leave(struct handle *handle, int error) {
    bool last = --handle->references == 0;
    pthread_mutex_unlock(&handle->mutex);
    if (last) {
        close(handle->fd);
        tdestroy(handle->locks, free);
        free(handle);
    }
    allow_cancellation();
    return result(error);
}

bool wake(struct handle *handle, uint64_t id, int status) {
    bool any = false;
    for (struct waiter *waiter = handle->waiters; waiter; waiter = waiter->next) {
        if (waiter->id == id && waiter->status == EINPROG) {
            waiter->status = status;
            any = true;
        }
    }
    pthread_cond_broadcast(&handle->changed);
    return any;
}

static bool may_read(const struct handle *handle) {
    if (handle->reading) {
        return pthread_equal(handle->reader, pthread_self());
    }
    return !handle->threaded || pthread_equal(handle->thread, pthread_self());
}

/* Handles one frame, or waits until another thread has. */
static void advance(struct handle *handle) {
    if (!may_read(handle)) {
        pthread_cond_wait(&handle->changed, &handle->mutex);
        return;
    }
    handle->reader = pthread_self();
    handle->reading++;
    pthread_mutex_unlock(&handle->mutex);
    struct frame frame;
    int error = receive_frame(handle->fd, &frame);
    pthread_mutex_lock(&handle->mutex);
    if (handle->closed) {
        /* The program may have freed its status blocks. */
    } else if (error) {
        handle->error = error;
        handle->listener->failed(handle);
    } else if (frame.kind == EVENT || frame.id > UINT32_MAX) {
        handle->listener->received(handle, &frame);
    } else {
        wake(handle, frame.id, refusal_of(&frame));
    }
    handle->reading--;
    pthread_cond_broadcast(&handle->changed);
}

int await(struct handle *handle, uint64_t id) {
    struct waiter self = {id, EINPROG, handle->waiters};
    handle->waiters = &self;
    /* After an error, the listener still writes to the caller's status block, and wakes it then. */
    while (self.status == EINPROG && !handle->closed && !(handle->error && id <= UINT32_MAX)) {
        advance(handle);
    }
    struct waiter **link = &handle->waiters;
    while (*link != &self) {
        link = &(*link)->next;
    }
    *link = self.next;
    return self.status == EINPROG ? handle->error : self.status;
}

int call(struct handle *handle, struct frame *request) {
    request->id = handle->last_call = handle->last_call % UINT32_MAX + 1;
    int error = send_frame(handle->fd, request);
    return error ? error : await(handle, request->id);
}

static bool is_name(const char *name) {
    return name && *name && strlen(name) <= DLM_LOCKSPACE_LEN;
}

struct handle *connect_handle(const char *name, const struct listener *listener) {
    struct handle *handle = calloc(1, sizeof *handle);
    int error = !is_name(name) ? EINVAL : !handle ? ENOMEM : connect_to_dlmd(&handle->fd);
    if (error) {
        free(handle);
        errno = error;
        return NULL;
    }
    strcpy(handle->name, name);
    handle->listener = listener;
    handle->pid = getpid();
    handle->references = 1;
    pthread_mutex_init(&handle->mutex, NULL);
    pthread_cond_init(&handle->changed, NULL);
    pthread_mutex_lock(&handles_mutex);
    handle->next = handles;
    handles = handle;
    pthread_mutex_unlock(&handles_mutex);
    return handle;
}

static bool unlist(const struct handle *handle) {
    pthread_mutex_lock(&handles_mutex);
    struct handle **link = &handles;
    while (*link && *link != handle) {
        link = &(*link)->next;
    }
    bool found = *link;
    if (found) {
        *link = handle->next;
    }
    pthread_mutex_unlock(&handles_mutex);
    return found;
}

int dlm_close_lockspace(dlm_lshandle_t space) {
    struct handle *handle = space;
    if (!unlist(handle)) {
        return result(EINVAL);
    }
    if (handle->pid != getpid() && handle->threaded) {
        return close(handle->fd);
    }
    defer_cancellation();
    pthread_mutex_lock(&handle->mutex);
    handle->closed = true;
    handle->error = ENOTCONN;
    pthread_cond_broadcast(&handle->changed);
    while (handle->reading && !pthread_equal(handle->reader, pthread_self())) {
        shutdown(handle->fd, SHUT_RDWR);
        pthread_cond_wait(&handle->changed, &handle->mutex);
    }
    return leave(handle, 0);
}

int dlm_ls_get_fd(dlm_lshandle_t space) {
    return space ? ((struct handle *) space)->fd : result(ENOTCONN);
}

int dlm_dispatch(int fd) {
    pthread_mutex_lock(&handles_mutex);
    struct handle *handle = handles;
    while (handle && handle->fd != fd) {
        handle = handle->next;
    }
    if (handle) {
        enter(handle);
    }
    pthread_mutex_unlock(&handles_mutex);
    if (!handle) {
        return result(EBADF);
    }
    while (!handle->error && may_read(handle) && poll(&(struct pollfd) {.fd = fd, .events = POLLIN}, 1, 0) > 0) {
        advance(handle);
    }
    return leave(handle, handle->error);
}

static void *run_callbacks(void *space) {
    struct handle *handle = space;
    defer_cancellation();
    pthread_mutex_lock(&handle->mutex);
    while (!handle->error) {
        advance(handle);
    }
    leave(handle, 0);
    return NULL;
}

int dlm_ls_pthread_init(dlm_lshandle_t space) {
    struct handle *handle = space;
    if (!handle) {
        return result(ENOTCONN);
    }
    enter(handle);
    int error = handle->threaded ? EEXIST : pthread_create(&handle->thread, NULL, run_callbacks, handle);
    if (!error) {
        pthread_detach(handle->thread);
        handle->pid = getpid();
        handle->threaded = true;
        handle->references++;
    }
    return leave(handle, error);
}

void dlm_library_version(uint32_t *major, uint32_t *minor, uint32_t *patch) {
    *major = 6;
    *minor = 0;
    *patch = 2;
}

int dlm_kernel_version(uint32_t *major, uint32_t *minor, uint32_t *patch) {
    int fd;
    int error = connect_to_dlmd(&fd);
    if (!error) {
        close(fd);
        dlm_library_version(major, minor, patch);
    }
    return result(error);
}
