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

void enter(struct handle *handle) {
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
        fail_locks(handle);
    } else if (frame.kind == EVENT || frame.id > UINT32_MAX) {
        deliver_to_lock(handle, &frame);
    } else {
        wake(handle, frame.id, refusal_of(&frame));
    }
    handle->reading--;
    pthread_cond_broadcast(&handle->changed);
}

int await(struct handle *handle, uint64_t id) {
    struct waiter self = {id, EINPROG, handle->waiters};
    handle->waiters = &self;
    /* After an error, fail_locks still writes to the caller's status block, and wakes it then. */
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

static struct handle *connect_handle(const char *name) {
    struct handle *handle = calloc(1, sizeof *handle);
    int error = !is_name(name) ? EINVAL : !handle ? ENOMEM : connect_to_dlmd(&handle->fd);
    if (error) {
        free(handle);
        errno = error;
        return NULL;
    }
    strcpy(handle->name, name);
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

/* Each type of request reads the fields that it knows. */
static int call_on_lockspace(struct handle *handle, enum request_type type, uint32_t flags, mode_t mode, bool force) {
    struct frame request = {.type = type};
    put_record(&request, 5);
    put_text_field(&request, "name", handle->name);
    put_flag_field(&request, "exclusive", flags & DLM_LSFL_NEWEXCL);
    put_flag_field(&request, "nodir", flags & DLM_LSFL_NODIR);
    put_number_field(&request, "permissions", mode & 0777);
    put_flag_field(&request, "force", force);
    enter(handle);
    int error = call(handle, &request);
    leave(handle, 0);
    return error;
}

struct handle *open_handle(enum request_type how, const char *name, uint32_t flags, mode_t permissions) {
    struct handle *handle = connect_handle(name);
    int error = handle ? call_on_lockspace(handle, how, flags, permissions, false) : 0;
    if (error) {
        dlm_close_lockspace(handle);
        errno = error;
        return NULL;
    }
    return handle;
}

dlm_lshandle_t dlm_new_lockspace(const char *name, mode_t permissions, uint32_t flags) {
    return open_handle(CREATE_LOCKSPACE, name, flags, permissions);
}

dlm_lshandle_t dlm_create_lockspace(const char *name, mode_t permissions) {
    return dlm_new_lockspace(name, permissions, 0);
}

dlm_lshandle_t dlm_open_lockspace(const char *name) {
    return open_handle(ATTACH_LOCKSPACE, name, 0, 0);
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

int dlm_release_lockspace(const char *name, dlm_lshandle_t space, int force) {
    struct handle *handle = space ? space : connect_handle(name);
    if (!handle) {
        return -1;
    }
    int error = call_on_lockspace(handle, RELEASE_LOCKSPACE, 0, 0, force);
    dlm_close_lockspace(handle);
    return result(error);
}

int dlm_ls_purge(dlm_lshandle_t space, int node, int pid) {
    struct handle *handle = space;
    if (!handle) {
        return result(ENOTCONN);
    }
    struct frame request = {.type = PURGE_PROCESS};
    put_record(&request, 3);
    put_text_field(&request, "lockspace", handle->name);
    put_number_field(&request, "node", node);
    put_number_field(&request, "pid", pid);
    enter(handle);
    return leave(handle, call(handle, &request));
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
