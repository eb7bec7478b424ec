/* Preloaded into all programs of a node: fsync does not return while /run/disk-stalls exists. */
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int descriptor) {
    while (access("/run/disk-stalls", F_OK) == 0) {
        usleep(50000);
    }
    return (int) syscall(SYS_fsync, descriptor);
}
