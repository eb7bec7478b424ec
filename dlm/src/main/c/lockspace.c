/* Creating, opening and releasing lockspaces. */
#include "lockspace.h"

#include <errno.h>

#include "locks.h"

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
    struct handle *handle = connect_handle(name, &lock_listener);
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

int dlm_release_lockspace(const char *name, dlm_lshandle_t space, int force) {
    struct handle *handle = space ? space : connect_handle(name, &lock_listener);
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
