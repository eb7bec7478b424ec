/*
 * Cluster-wide locks for C programs, served by dlmd. Source and binary compatible with libdlm 3.
 * Unless noted, a function returns 0 or a handle on success, and -1 or NULL with errno set on failure.
 */
#ifndef QUORATE_LIBDLM_H
#define QUORATE_LIBDLM_H

#include <stdint.h>
#include <sys/types.h>

#ifdef __cplusplus
extern "C" {
#endif

#define DLM_LVB_LEN 32
#define DLM_LOCKSPACE_LEN 64
#define DLM_RESNAME_MAXLEN 64

#define LKM_NLMODE 0
#define LKM_CRMODE 1
#define LKM_CWMODE 2
#define LKM_PRMODE 3
#define LKM_PWMODE 4
#define LKM_EXMODE 5

#define LKF_NOQUEUE     0x00000001 /* fail with EAGAIN instead of waiting */
#define LKF_CANCEL      0x00000002 /* unlock: withdraw the pending request only */
#define LKF_CONVERT     0x00000004 /* change the mode of lock sb_lkid */
#define LKF_VALBLK      0x00000008 /* read or write the value block */
#define LKF_QUECVT      0x00000010 /* do not overtake queued conversions */
#define LKF_IVVALBLK    0x00000020 /* mark the value block invalid */
#define LKF_CONVDEADLK  0x00000040 /* drop to NL to resolve a conversion deadlock */
#define LKF_PERSISTENT  0x00000080 /* outlive the process as an orphan */
#define LKF_NODLCKWT    0x00000100 /* waiting starts no deadlock handling */
#define LKF_NODLCKBLK   0x00000200 /* ignored */
#define LKF_EXPEDITE    0x00000400 /* grant a new NL lock ahead of the queues */
#define LKF_NOQUEUEBAST 0x00000800 /* notify the holders even with NOQUEUE */
#define LKF_HEADQUE     0x00001000 /* wait at the head of the queue */
#define LKF_NOORDER     0x00002000 /* ignore the queue order */
#define LKF_ORPHAN      0x00004000 /* adopt an orphan; synchronous, no callback */
#define LKF_ALTPR       0x00008000 /* accept PR instead */
#define LKF_ALTCW       0x00010000 /* accept CW instead */
#define LKF_FORCEUNLOCK 0x00020000 /* unlock even with a request pending */
#define LKF_TIMEOUT     0x00040000 /* apply the timeout of dlm_ls_lockx */
#define LKF_WAIT        0x80000000 /* return only when the operation has ended */

#define DLM_LSFL_NODIR 1    /* the hash of a name chooses its master */
#define DLM_LSFL_TIMEWARN 2 /* ignored */
#define DLM_LSFL_FS 4       /* ignored */
#define DLM_LSFL_NEWEXCL 8  /* fail with EEXIST if the lockspace exists on this node */

#define DLM_SBF_DEMOTED 1
#define DLM_SBF_VALNOTVALID 2
#define DLM_SBF_ALTMODE 4

#define ECANCEL 0x10001
#define EUNLOCK 0x10002
#define EINPROG 0x10003

/* The result of an operation. It must stay valid until the operation has ended. */
struct dlm_lksb {
    int sb_status;   /* 0 if granted; else an errno value, ECANCEL, EUNLOCK or EINPROG */
    uint32_t sb_lkid;
    char sb_flags;   /* DLM_SBF_ bits */
    char *sb_lvbptr; /* DLM_LVB_LEN bytes, for LKF_VALBLK */
};

typedef void *dlm_lshandle_t;

/*
 * A lockspace stays on the node from its creation to its release, both of which need root. Other users may open it if
 * its permissions, as those of a file of root, let them read and write.
 */
dlm_lshandle_t dlm_create_lockspace(const char *name, mode_t permissions);
dlm_lshandle_t dlm_new_lockspace(const char *name, mode_t permissions, uint32_t flags);
dlm_lshandle_t dlm_open_lockspace(const char *name);
int dlm_close_lockspace(dlm_lshandle_t space);
/* Closes the handle, even if it fails. */
int dlm_release_lockspace(const char *name, dlm_lshandle_t space, int force);

/* Asynchronous: "done" is called when the status block has the result. Parent and range must be 0. */
int dlm_ls_lock(dlm_lshandle_t space, uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name,
                unsigned int length, uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *),
                void *range);
int dlm_ls_lockx(dlm_lshandle_t space, uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name,
                 unsigned int length, uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *),
                 uint64_t *transaction, uint64_t *centiseconds);
int dlm_ls_unlock(dlm_lshandle_t space, uint32_t id, uint32_t flags, struct dlm_lksb *status, void *argument);

/* Synchronous. Check sb_status too: only libdlm_lt returns -1 for a lock that was not granted. */
int dlm_ls_lock_wait(dlm_lshandle_t space, uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name,
                     unsigned int length, uint32_t parent, void *argument, void (*blocking)(void *), void *range);
int dlm_ls_unlock_wait(dlm_lshandle_t space, uint32_t id, uint32_t flags, struct dlm_lksb *status);

/* Ends the pending request of a lock with EDEADLK. */
int dlm_ls_deadlock_cancel(dlm_lshandle_t space, uint32_t id, uint32_t flags);
/* Releases the orphans of a process (0: all) on a node (0: this one). */
int dlm_ls_purge(dlm_lshandle_t space, int node, int pid);

/* Callbacks run on a thread of the library, or in dlm_dispatch, to be called when the descriptor is readable. */
int dlm_ls_pthread_init(dlm_lshandle_t space);
int dlm_ls_get_fd(dlm_lshandle_t space);
int dlm_dispatch(int fd);

/* The same in the lockspace "default", which is opened on first use and closed by dlm_pthread_cleanup. */
int dlm_lock(uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name, unsigned int length,
             uint32_t parent, void (*done)(void *), void *argument, void (*blocking)(void *), void *range);
int dlm_unlock(uint32_t id, uint32_t flags, struct dlm_lksb *status, void *argument);
int dlm_lock_wait(uint32_t mode, struct dlm_lksb *status, uint32_t flags, const void *name, unsigned int length,
                  uint32_t parent, void *argument, void (*blocking)(void *), void *range);
int dlm_unlock_wait(uint32_t id, uint32_t flags, struct dlm_lksb *status);
int lock_resource(const char *name, int mode, int flags, int *id);
int unlock_resource(int id);
int dlm_get_fd(void);
int dlm_pthread_init(void);
int dlm_pthread_cleanup(void);

/* The version of the kernel interface that is emulated. The first fails if dlmd is not running. */
int dlm_kernel_version(uint32_t *major, uint32_t *minor, uint32_t *patch);
void dlm_library_version(uint32_t *major, uint32_t *minor, uint32_t *patch);

#ifdef __cplusplus
}
#endif

#endif
