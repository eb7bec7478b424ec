/* Preloaded into all programs of a node: fsync below /var does not return while /run/disk-stalls exists. */
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int descriptor)
{
    char link[32], start[5] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    if (readlink(link, start, sizeof start) == sizeof start && memcmp(start, "/var/", sizeof start) == 0) {
        while (access("/run/disk-stalls", F_OK) == 0) {
            usleep(50000);
        }
    }
    return (int) syscall(SYS_fsync, descriptor);
}
