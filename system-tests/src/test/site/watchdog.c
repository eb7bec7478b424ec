/*
 * A watchdog device for a blade, as a FUSE file that answers the kernel's ioctls. When it fires, it resets the blade.
 *
 *   watchdog FILE      FILE must exist. What happens is appended to /var/log/watchdog.log.
 *
 * Like the kernel's devices, it can be opened once, starts when it is opened, stops only if it is closed after a "V",
 * and is fed once more by any other close. While /srv/shared/watchdog.broken exists, it accepts every call and resets
 * nothing.
 */
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fuse.h>
#include <linux/watchdog.h>
#include <signal.h>
#include <stdbool.h>
#include <string.h>
#include <unistd.h>

static int timeout = 60;
static bool is_open, may_stop;

static void append(const char *file, const char *line)
{
    int out = open(file, O_WRONLY | O_APPEND | O_CREAT, 0644);
    if (out < 0 || write(out, line, strlen(line)) < 0) {
        _exit(1);
    }
    close(out);
}

static void note(const char *line)
{
    append("/var/log/watchdog.log", line);
}

static void fire(int number)
{
    if (access("/srv/shared/watchdog.broken", F_OK) == 0) {
        return;
    }
    note("fired\n");
    append("/run/power", "b\n");
}

static int describe(const char *path, struct stat *status, struct fuse_file_info *file)
{
    *status = (struct stat) {.st_mode = S_IFREG | 0600, .st_nlink = 1};
    return 0;
}

static int start(const char *path, struct fuse_file_info *file)
{
    if (is_open) {
        return -EBUSY;
    }
    is_open = true;
    may_stop = false;
    file->direct_io = file->nonseekable = 1;
    alarm(timeout);
    note("armed\n");
    return 0;
}

static int feed(const char *path, const char *text, size_t length, off_t offset, struct fuse_file_info *file)
{
    may_stop = memchr(text, 'V', length) != NULL;
    alarm(timeout);
    return length;
}

static int release(const char *path, struct fuse_file_info *file)
{
    is_open = false;
    alarm(may_stop ? 0 : timeout);
    note(may_stop ? "disarmed\n" : "abandoned\n");
    return 0;
}

static int control(const char *path, int request, void *address, struct fuse_file_info *file, unsigned flags, void *data)
{
    switch ((unsigned) request) {
    case WDIOC_GETSUPPORT:
        *(struct watchdog_info *) data = (struct watchdog_info) {
            .options = WDIOF_SETTIMEOUT | WDIOF_MAGICCLOSE, .identity = "Blade watchdog"};
        return 0;
    case WDIOC_SETTIMEOUT:
        /* Real timers have a largest count too. */
        if (*(int *) data < 1 || *(int *) data > 255) {
            return -EINVAL;
        }
        timeout = *(int *) data;
        alarm(timeout);
        return 0;
    case WDIOC_GETTIMEOUT:
        *(int *) data = timeout;
        return 0;
    default:
        return -ENOTTY;
    }
}

int main(int count, char **words)
{
    static const struct fuse_operations device = {
        .getattr = describe, .open = start, .write = feed, .release = release, .ioctl = control};
    signal(SIGALRM, fire);
    return count == 2 ? fuse_main(3, ((char *[]) {words[0], "-s", words[1]}), &device, NULL) : 2;
}
