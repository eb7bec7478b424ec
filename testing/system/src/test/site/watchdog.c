/*
 * A watchdog device for a blade, as a FUSE file that answers the kernel's ioctls. When it fires, it resets the blade.
 *
 *   watchdog FILE [DRIVER [ROOT]]      FILE must exist. The other files are below ROOT.
 *
 * Like the kernel's devices, it can be opened once, stops only if it is closed after a "V", and is fed once more by any
 * other close. While /srv/shared/watchdog.broken exists, it accepts every call and resets nothing.
 *
 * What happens is appended to /var/log/watchdog.log. The file's size is the time in milliseconds from the last feed
 * until the node is reset or panics, or 0 while the timer stands still.
 */
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fuse.h>
#include <limits.h>
#include <linux/watchdog.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#define USUAL (WDIOF_SETTIMEOUT | WDIOF_KEEPALIVEPING | WDIOF_MAGICCLOSE)

/* The behaviour of the drivers of Linux 6.1, with their default parameters. */
static const struct driver {
    const char *name, *identity;
    unsigned options;
    int timeout, least, most;       /* seconds */
    int tick;                       /* milliseconds; the timeout is rounded down to ticks, and the driver hides that */
    int pretimeout;                 /* so many seconds before the timeout, an NMI makes the kernel panic */
    bool waits_for_write;           /* opening it does not start the timer, and neither does an ioctl */
    bool counts_twice;
} drivers[] = {
    {"blade", "Blade watchdog", USUAL, 60, 1, 255, 1000},
    /* The longest least timeout that cmand accepts by itself. */
    {"slow", "Slow watchdog", USUAL, 60, 10, 255, 1000},
    {"ipmi_watchdog", "IPMI", 0, 10, 0, INT_MAX, 100, .waits_for_write = true},
    /* Version 2 of the timer. The driver allows for a second countdown only in version 1. */
    {"iTCO_wdt", "iTCO_wdt", USUAL, 30, 3, 614, 600, .counts_twice = true},
    {"hpwdt", "HPE iLO2+ HW Watchdog Timer", USUAL | WDIOF_PRETIMEOUT, 30, 1, INT_MAX, 128, .pretimeout = 9},
    {"sp5100_tco", "SP5100 TCO timer", USUAL, 60, 1, 0xffff, 1000},
    /* The firmware's table gives range and tick; these are an example. */
    {"wdat_wdt", "wdat_wdt", USUAL, 30, 5, 1023, 1000},
    {"i6300esb", "i6300ESB timer", USUAL, 30, 1, 2046, 1000},
    {"softdog", "Software Watchdog", USUAL, 60, 1, 65535, 1000},
    {NULL}};

static struct driver device;
static char log_file[PATH_MAX], power_file[PATH_MAX], broken_file[PATH_MAX];
static bool is_open, may_stop;
static long millis;

static void append(const char *file, const char *line)
{
    int out = open(file, O_WRONLY | O_APPEND | O_CREAT, 0644);
    if (out < 0 || write(out, line, strlen(line)) < 0) {
        _exit(1);
    }
    close(out);
}

static void fire(int number)
{
    if (access(broken_file, F_OK) == 0) {
        return;
    }
    append(log_file, "fired\n");
    append(power_file, "b\n");
}

static void run(bool running)
{
    long counted = device.timeout * 1000L / device.tick * device.tick * (device.counts_twice ? 2 : 1);
    millis = running ? counted - device.pretimeout * 1000L : 0;
    setitimer(ITIMER_REAL, &(struct itimerval) {.it_value = {millis / 1000, millis % 1000 * 1000}}, NULL);
}

static void *begin(struct fuse_conn_info *connection, struct fuse_config *config)
{
    config->attr_timeout = 0;
    return NULL;
}

static int describe(const char *path, struct stat *status, struct fuse_file_info *file)
{
    *status = (struct stat) {.st_mode = S_IFREG | 0600, .st_nlink = 1, .st_size = millis};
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
    if (!device.waits_for_write) {
        run(true);
    }
    append(log_file, "armed\n");
    return 0;
}

static int feed(const char *path, const char *text, size_t length, off_t offset, struct fuse_file_info *file)
{
    may_stop = memchr(text, 'V', length) != NULL;
    run(true);
    return length;
}

static int release(const char *path, struct fuse_file_info *file)
{
    is_open = false;
    run(!may_stop);
    append(log_file, may_stop ? "disarmed\n" : "abandoned\n");
    return 0;
}

static int control(const char *path, int request, void *address, struct fuse_file_info *file, unsigned flags, void *data)
{
    struct watchdog_info *info = data;
    int *seconds = data;
    switch ((unsigned) request) {
    case WDIOC_GETSUPPORT:
        *info = (struct watchdog_info) {.options = device.options};
        strcpy((char *) info->identity, device.identity);
        return 0;
    case WDIOC_SETTIMEOUT:
        if (*seconds < device.least || *seconds > device.most) {
            return -EINVAL;
        }
        device.timeout = *seconds;
        device.pretimeout = device.pretimeout < device.timeout ? device.pretimeout : 0;
        run(millis > 0);
        return 0;
    case WDIOC_GETTIMEOUT:
        *seconds = device.timeout;
        return 0;
    case WDIOC_SETPRETIMEOUT:
        /* ipmi_watchdog has no options, and knows every call. */
        if (device.options != 0 && !(device.options & WDIOF_PRETIMEOUT)) {
            return -EOPNOTSUPP;
        }
        device.pretimeout = *seconds;
        run(millis > 0);
        return 0;
    default:
        return -ENOTTY;
    }
}

int main(int count, char **words)
{
    static const struct fuse_operations operations = {
        .init = begin, .getattr = describe, .open = start, .write = feed, .release = release, .ioctl = control};
    const struct driver *row = drivers;
    while (count > 2 && row->name != NULL && strcmp(row->name, words[2]) != 0) {
        row++;
    }
    if (count < 2 || count > 4 || row->name == NULL) {
        return 2;
    }
    device = *row;
    const char *root = count > 3 ? words[3] : "";
    snprintf(log_file, PATH_MAX, "%s/var/log/watchdog.log", root);
    snprintf(power_file, PATH_MAX, "%s/run/power", root);
    snprintf(broken_file, PATH_MAX, "%s/srv/shared/watchdog.broken", root);
    signal(SIGALRM, fire);
    /* Below a root of its own it stays in the foreground, for its caller to end. */
    return fuse_main(count > 3 ? 4 : 3, ((char *[]) {words[0], "-s", words[1], "-f"}), &operations, NULL);
}
