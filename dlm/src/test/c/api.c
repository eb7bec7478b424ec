/* api CASE ROOT-OF-ANOTHER-NODE: uses libdlm on two nodes, and aborts at the first wrong result. */
#include <assert.h>
#include <errno.h>
#include <libdlm.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define FAILS(call, error) assert((call) == -1 && errno == (error))

static dlm_lshandle_t here, there;
static char first_value[DLM_LVB_LEN], second_value[DLM_LVB_LEN];
static struct dlm_lksb first = {.sb_lvbptr = first_value}, second = {.sb_lvbptr = second_value};
/* A letter for each callback so far: d for done, b for blocking. */
static char calls[16];

static void done(void *argument) {
    strcat(argument, "d");
}

static void blocking(void *argument) {
    strcat(argument, "b");
}

static int ask(dlm_lshandle_t space, int mode, struct dlm_lksb *status, int flags) {
    return dlm_ls_lock(space, mode, status, flags, "a\0\xff", 3, 0, done, calls, blocking, NULL);
}

static int take(dlm_lshandle_t space, int mode, struct dlm_lksb *status, int flags) {
    assert(dlm_ls_lock_wait(space, mode, status, flags, "a\0\xff", 3, 0, NULL, NULL, NULL) == 0);
    return status->sb_status;
}

static void expect(dlm_lshandle_t space, const char *expected) {
    while (strlen(calls) < strlen(expected)) {
        poll(&(struct pollfd) {.fd = dlm_ls_get_fd(space), .events = POLLIN}, 1, -1);
        assert(dlm_dispatch(dlm_ls_get_fd(space)) == 0);
    }
    assert(strcmp(calls, expected) == 0);
    calls[0] = 0;
}

static void errors(void) {
    char name[65] = {0};
    FAILS(ask(here, 6, &first, 0), EINVAL);
    FAILS(ask(here, LKM_EXMODE, NULL, 0), EINVAL);
    FAILS(ask(here, LKM_EXMODE, &first, LKF_CONVERT), EINVAL);
    FAILS(ask(here, LKM_EXMODE, &first, LKF_QUECVT), EINVAL);
    FAILS(ask(here, LKM_EXMODE, &first, LKF_EXPEDITE), EINVAL);
    FAILS(ask(here, LKM_EXMODE, &(struct dlm_lksb) {0}, LKF_VALBLK), EINVAL);
    FAILS(ask(NULL, LKM_EXMODE, &first, 0), ENOTCONN);
    FAILS(dlm_ls_lock_wait(here, LKM_EXMODE, &first, 0, name, sizeof name, 0, NULL, NULL, NULL), EINVAL);
    assert(take(here, LKM_EXMODE, &first, 0) == 0);
    assert(take(there, LKM_PRMODE, &second, LKF_NOQUEUE) == EAGAIN);
    FAILS(dlm_ls_unlock_wait(there, first.sb_lkid, 0, &second), ENOENT);
    assert(ask(there, LKM_PRMODE, &second, 0) == 0);
    FAILS(ask(there, LKM_EXMODE, &second, LKF_CONVERT), EBUSY);
    FAILS(dlm_ls_unlock_wait(there, second.sb_lkid, 0, &second), EBUSY);
}

static void lockspaces(void) {
    assert(!dlm_open_lockspace("unknown") && errno == ENOENT);
    assert(!dlm_create_lockspace("", 0600) && errno == EINVAL);
    assert(dlm_close_lockspace(there) == 0);
    assert(!dlm_new_lockspace("test", 0600, DLM_LSFL_NEWEXCL) && errno == EEXIST);
    assert((there = dlm_open_lockspace("test")));
    assert(take(there, LKM_EXMODE, &first, LKF_PERSISTENT) == 0);
    FAILS(dlm_release_lockspace("test", NULL, 1), EBUSY);
    assert(dlm_release_lockspace("test", there, 1) == 0);
    assert(take(here, LKM_EXMODE, &first, 0) == 0);
    assert(!dlm_open_lockspace("test") && errno == ENOENT);
}

static void callbacks(void) {
    assert(ask(here, LKM_EXMODE, &first, LKF_VALBLK) == 0 && first.sb_status == EINPROG);
    expect(here, "d");
    assert(ask(there, LKM_PRMODE, &second, LKF_VALBLK) == 0);
    expect(here, "b");
    strcpy(first_value, "handed over");
    assert(dlm_ls_unlock(here, first.sb_lkid, 0, &first, NULL) == 0);
    expect(here, "d");
    assert(first.sb_status == EUNLOCK);
    assert(ask(here, LKM_EXMODE, &first, 0) == 0);
    expect(there, "db");
    assert(second.sb_status == 0 && strcmp(second_value, "handed over") == 0);
}

static void cancelling(void) {
    assert(take(here, LKM_EXMODE, &first, 0) == 0);
    assert(ask(there, LKM_EXMODE, &second, 0) == 0);
    assert(dlm_ls_unlock(there, second.sb_lkid, LKF_CANCEL, &second, NULL) == 0);
    expect(there, "d");
    assert(second.sb_status == ECANCEL);
    assert(ask(there, LKM_EXMODE, &second, 0) == 0);
    assert(dlm_ls_unlock_wait(there, second.sb_lkid, LKF_FORCEUNLOCK, &second) == 0 && second.sb_status == EUNLOCK);
    assert(dlm_ls_lockx(there, LKM_EXMODE, &second, LKF_TIMEOUT, "a\0\xff", 3, 0, done, calls, NULL,
                        &(uint64_t) {UINT64_MAX}, &(uint64_t) {5}) == 0);
    expect(there, "d");
    assert(second.sb_status == ETIMEDOUT);
}

static void orphans(void) {
    assert(take(there, LKM_EXMODE, &second, LKF_PERSISTENT) == 0);
    assert(dlm_close_lockspace(there) == 0 && (there = dlm_open_lockspace("test")));
    assert(take(here, LKM_EXMODE, &first, LKF_NOQUEUE) == EAGAIN);
    FAILS(ask(here, LKM_EXMODE, &first, LKF_ORPHAN), ENOENT);
    FAILS(ask(there, LKM_PRMODE, &second, LKF_ORPHAN), EAGAIN);
    assert(ask(there, LKM_EXMODE, &second, LKF_ORPHAN | LKF_PERSISTENT) == 0);
    assert(dlm_close_lockspace(there) == 0 && dlm_open_lockspace("test"));
    assert(ask(here, LKM_EXMODE, &first, LKF_VALBLK) == 0);
    assert(dlm_ls_purge(here, 2, 0) == 0);
    expect(here, "d");
    assert(first.sb_status == 0 && first.sb_flags == DLM_SBF_VALNOTVALID);
}

static void deadlock(void) {
    assert(take(here, LKM_PRMODE, &first, 0) == 0 && ask(there, LKM_PRMODE, &second, LKF_WAIT) == 0);
    assert(ask(here, LKM_EXMODE, &first, LKF_CONVERT) == 0);
    expect(there, "b");
    assert(take(there, LKM_EXMODE, &second, LKF_CONVERT) == EDEADLK);
    assert(dlm_ls_deadlock_cancel(here, first.sb_lkid, 0) == 0);
    expect(here, "d");
    assert(first.sb_status == EDEADLK);
}

static void *count(void *counter) {
    for (int i = 0, id; i < 100; i++) {
        assert(lock_resource("counter", LKM_EXMODE, 0, &id) == 0);
        int read = *(int *) counter;
        sched_yield();
        *(int *) counter = read + 1;
        assert(unlock_resource(id) == 0);
    }
    return NULL;
}

static void step_aside(void *semaphore) {
    assert(dlm_ls_unlock_wait(here, first.sb_lkid, 0, &first) == 0);
    sem_post(semaphore);
}

static void threads(void) {
    for (int threaded = 0; threaded <= 1; threaded++) {
        int counter = 0;
        pthread_t workers[4];
        assert(!threaded || dlm_pthread_init() == 0);
        for (int i = 0; i < 4; i++) {
            pthread_create(&workers[i], NULL, count, &counter);
        }
        for (int i = 0; i < 4; i++) {
            pthread_join(workers[i], NULL);
        }
        assert(counter == 400 && dlm_pthread_cleanup() == 0);
    }
    static sem_t unlocked;
    sem_init(&unlocked, 0, 0);
    assert(dlm_ls_pthread_init(here) == 0);
    FAILS(dlm_ls_pthread_init(here), EEXIST);
    assert(dlm_ls_lock_wait(here, LKM_EXMODE, &first, 0, "a\0\xff", 3, 0, &unlocked, step_aside, NULL) == 0);
    assert(take(there, LKM_EXMODE, &second, 0) == 0);
    sem_wait(&unlocked);
    assert(first.sb_status == EUNLOCK && dlm_close_lockspace(here) == 0);
}

static void *wait_for_lock(void *unused) {
    take(there, LKM_EXMODE, &second, 0);
    pthread_testcancel();
    return unused;
}

static void cancelled_thread(void) {
    pthread_t waiter;
    void *ended;
    assert(ask(here, LKM_EXMODE, &first, LKF_WAIT) == 0);
    pthread_create(&waiter, NULL, wait_for_lock, NULL);
    expect(here, "b");
    pthread_cancel(waiter);
    assert(dlm_ls_unlock_wait(here, first.sb_lkid, 0, &first) == 0);
    assert(pthread_join(waiter, &ended) == 0 && ended == PTHREAD_CANCELED);
    assert(dlm_ls_unlock_wait(there, second.sb_lkid, 0, &second) == 0);
}

static void forked(void) {
    int status;
    if (fork() == 0) {
        _exit(take(here, LKM_PRMODE, &first, 0));
    }
    assert(wait(&status) > 0 && status == 0);
    assert(take(here, LKM_PRMODE, &second, 0) == 0);
}

static void post(void *semaphore) {
    sem_post(semaphore);
}

static void implied_thread(void) {
    static sem_t granted;
    int id;
    sem_init(&granted, 0, 0);
    assert(lock_resource("a", LKM_EXMODE, 0, &id) == 0);
    assert(dlm_lock(LKM_EXMODE, &first, 0, "b", 1, 0, post, &granted, NULL, NULL) == 0);
    sem_wait(&granted);
    assert(first.sb_status == 0 && dlm_pthread_cleanup() == 0);
}

/* Plays a dlmd that answers a request with another operation in the id, and exits. */
static void *answer_wrongly(void *socket) {
    enum { OPERATION_AT = 11, MODE_AT = 24 };
    unsigned char frame[256];
    ssize_t length = read(*(int *) socket, frame, sizeof frame);
    frame[OPERATION_AT] = 3;
    frame[MODE_AT] = 0xff;
    assert(write(*(int *) socket, frame, length) == length);
    close(*(int *) socket);
    return NULL;
}

static void wrong_answer(void) {
    int ends[2];
    pthread_t dlmd;
    assert(socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0 && dup2(ends[0], dlm_ls_get_fd(here)) >= 0);
    pthread_create(&dlmd, NULL, answer_wrongly, &ends[1]);
    FAILS(ask(here, LKM_EXMODE, &first, LKF_WAIT), ENOTCONN);
    pthread_join(dlmd, NULL);
}

int main(int argc, char **argv) {
    static const struct { const char *name; void (*run)(void); } cases[] = {
        {"errors", errors}, {"lockspaces", lockspaces}, {"callbacks", callbacks}, {"cancelling", cancelling},
        {"orphans", orphans}, {"deadlock", deadlock}, {"threads", threads}, {"forked", forked},
        {"cancelled_thread", cancelled_thread}, {"implied_thread", implied_thread}, {"wrong_answer", wrong_answer},
    };
    alarm(60);
    assert(argc == 3 && (here = dlm_create_lockspace("test", 0600)));
    setenv("QUORATE_ROOT", argv[2], 1);
    assert((there = dlm_create_lockspace("test", 0600)));
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (strcmp(argv[1], cases[i].name) == 0) {
            cases[i].run();
            puts("passed");
        }
    }
}
