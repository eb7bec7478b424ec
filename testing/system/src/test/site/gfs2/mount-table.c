/*
 * Preloaded into all programs of a node. In the tables of mounts, one of the type "fuse.gfs2-MAJOR:MINOR" gets the type
 * "gfs2" and that device number, which is the one in /sys/fs/gfs2. A resource agent compares the number with
 * that of the device on the node, which only differs here, so it gets that one.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

static bool is_table(const char *path)
{
    return path != NULL && strncmp(path, "/proc/", 6) == 0
            && (strcmp(strrchr(path, '/'), "/mounts") == 0 || strcmp(strrchr(path, '/'), "/mountinfo") == 0);
}

static void print_corrected(int file, char *line)
{
    char *type = strstr(line, " fuse.gfs2-"), number[32], source[256] = "";
    struct stat device;
    int before, behind = 0;
    if (type == NULL) {
        dprintf(file, "%s", line);
        return;
    }
    sscanf(type, " fuse.gfs2-%31s %255s", number, source);
    if (getenv("OCF_RESKEY_device") != NULL && stat(source, &device) == 0 && S_ISBLK(device.st_mode)) {
        snprintf(number, sizeof number, "%u:%u", major(device.st_rdev), minor(device.st_rdev));
    }
    *type = 0;
    /* Only mountinfo has the number. */
    sscanf(line, "%*d %*d %n%*d:%*d%n", &before, &behind);
    if (behind > 0) {
        dprintf(file, "%.*s%s", before, line, number);
    }
    dprintf(file, "%s gfs2%s", line + behind, strchr(type + 1, ' '));
}

static int open_corrected(const char *path, int flags)
{
    int table = syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);
    if (table < 0) {
        return -1;
    }
    int copy = memfd_create("mounts", flags & O_CLOEXEC ? MFD_CLOEXEC : 0);
    FILE *lines = fdopen(table, "r");
    char *line = NULL;
    for (size_t size; getline(&line, &size, lines) > 0;) {
        print_corrected(copy, line);
    }
    free(line);
    fclose(lines);
    lseek(copy, 0, SEEK_SET);
    return copy;
}

static int open_any(int directory, const char *path, int flags, va_list rest)
{
    mode_t mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0;
    return is_table(path) ? open_corrected(path, flags) : syscall(SYS_openat, directory, path, flags, mode);
}

int open(const char *path, int flags, ...)
{
    va_list rest;
    va_start(rest, flags);
    int file = open_any(AT_FDCWD, path, flags, rest);
    va_end(rest);
    return file;
}

int openat(int directory, const char *path, int flags, ...)
{
    va_list rest;
    va_start(rest, flags);
    int file = open_any(directory, path, flags, rest);
    va_end(rest);
    return file;
}

FILE *fopen(const char *path, const char *mode)
{
    FILE *(*original)(const char *, const char *) = dlsym(RTLD_NEXT, "fopen");
    return is_table(path) ? fdopen(open_corrected(path, O_CLOEXEC), mode) : original(path, mode);
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));
int openat64(int directory, const char *path, int flags, ...) __attribute__((alias("openat")));
FILE *fopen64(const char *path, const char *mode) __attribute__((alias("fopen")));
