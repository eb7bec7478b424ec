/*
 * Locks and converts at random until dlmd is gone. It prints "PID has RESOURCE MODE VALUE" after each grant (VALUE is
 * -1 if invalid, 0 if none) and "PID drops RESOURCE MODE VALUE" before giving it up. Appended to one file, the lines of
 * all processes are a history in real-time order.
 */
#include <errno.h>
#include <libdlm.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static void check(int result) {
    if (result) {
        exit(errno == ENOTCONN ? 0 : 1);
    }
}

int main(void) {
    long value[DLM_LVB_LEN / sizeof(long)] = {0};
    struct dlm_lksb status = {.sb_lvbptr = (char *) value};
    srand(getpid());
    for (int converts = 0, resource = 0;;) {
        resource = converts ? resource : rand() % 3;
        int mode = LKM_CRMODE + rand() % 5;
        value[0] = 0;
        check(dlm_lock_wait(mode, &status, LKF_VALBLK | converts, "abc" + resource, 1, 0, NULL, NULL, NULL));
        long read = status.sb_flags & DLM_SBF_VALNOTVALID ? -1 : value[0];
        dprintf(1, "%d has %d %d %ld\n", getpid(), resource, mode, read);
        usleep(rand() % 1000);
        value[0] = 1L + rand();
        dprintf(1, "%d drops %d %d %ld\n", getpid(), resource, mode, value[0]);
        converts = rand() % 2 ? LKF_CONVERT : 0;
        check(converts ? dlm_lock_wait(LKM_NLMODE, &status, LKF_VALBLK | LKF_CONVERT, NULL, 0, 0, NULL, NULL, NULL)
                       : dlm_unlock_wait(status.sb_lkid, 0, &status));
    }
}
