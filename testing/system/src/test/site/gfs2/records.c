/*
 * Runs in a virtual machine, as the application on GFS2. It prints "FILE WRITER NUMBER" for each record once fsync has
 * returned, and ends at the first error.
 *
 *   records write DIRECTORY WRITER   appends to the common files "flock" and "fcntl" under such locks, and makes files
 *                                    below "own". Nobody else asks for those, so for long they are only in the journal
 *   records diary DIRECTORY WRITER   appends to one file below "own", which needs no lock that the node lacks
 *   records hold FILE                takes a POSIX lock, prints "held", and keeps it
 *   records try FILE                 prints whether a POSIX lock is "granted" or "refused"
 *
 * A record is the line "WRITER NUMBER". In a common file, the holder of the lock writes "WRITER begins" before it.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include "channel.h"

#define PAUSE_MICROS 300000
/* Long enough for a second holder to write in between. */
#define HOLD_MICROS 20000

static const char *writer;
static struct flock whole_file = {.l_type = F_WRLCK};

static int open_to_append(const char *path)
{
    return must(open(path, O_WRONLY | O_CREAT | O_APPEND, 0644), path);
}

static void store(int file, const char *name, long number)
{
    must(dprintf(file, "%s %ld\n", writer, number), "write");
    must(fsync(file), "fsync");
    printf("%s %s %ld\n", name, writer, number);
}

static void store_under_lock(const char *name, long number)
{
    int file = open_to_append(name);
    must(strcmp(name, "flock") == 0 ? flock(file, LOCK_EX) : fcntl(file, F_SETLKW, &whole_file), name);
    must(dprintf(file, "%s begins\n", writer), "write");
    usleep(HOLD_MICROS);
    store(file, name, number);
    must(close(file), "close");
}

static int open_own_file(long number)
{
    char path[100];
    snprintf(path, sizeof path, "own/%s/%ld", writer, number);
    return open_to_append(path);
}

static void make_own_directory(void)
{
    char path[100];
    snprintf(path, sizeof path, "own/%s", writer);
    must(mkdir("own", 0755) < 0 && errno != EEXIST ? -1 : mkdir(path, 0755), path);
}

static void write_records(void)
{
    for (long number = 1;; number++) {
        store_under_lock("flock", number);
        store_under_lock("fcntl", number);
        int file = open_own_file(number);
        store(file, "own", number);
        must(close(file), "close");
        usleep(PAUSE_MICROS);
    }
}

/* The file stays open, and for a minute and a half it fits into the block of its inode. */
static void keep_diary(void)
{
    int file = open_own_file(1);
    for (long number = 1;; number++) {
        store(file, "own", number);
        usleep(PAUSE_MICROS);
    }
}

int main(int count, char **words)
{
    setlinebuf(stdout);
    if (count == 4 && (strcmp(words[1], "write") == 0 || strcmp(words[1], "diary") == 0)) {
        must(chdir(words[2]), words[2]);
        writer = words[3];
        make_own_directory();
        strcmp(words[1], "write") == 0 ? write_records() : keep_diary();
    } else if (count == 3 && strcmp(words[1], "hold") == 0) {
        must(fcntl(open_to_append(words[2]), F_SETLKW, &whole_file), "fcntl");
        puts("held");
        pause();
    } else if (count == 3 && strcmp(words[1], "try") == 0) {
        bool granted = fcntl(open_to_append(words[2]), F_SETLK, &whole_file) == 0;
        must(granted || errno == EAGAIN ? 0 : -1, "fcntl");
        puts(granted ? "granted" : "refused");
    } else {
        errx(2, "unknown command");
    }
}
