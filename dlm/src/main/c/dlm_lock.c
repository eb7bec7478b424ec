/*
 * dlm_lock(8): runs a command under a cluster-wide lock. The command inherits the connection to dlmd, so the lock
 * lasts as long as any of its processes, even if dlm_lock itself is killed.
 */
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

#include "lockspace.h"

/* Without quorum dlmd keeps even a request that must not queue, so -n needs a limit too. */
enum { NONBLOCK_CENTISECONDS = 500 };

static const char HELP[] =
    "Usage: dlm_lock [options] <lockspace> <name> [--] <command> [<argument>...]\n"
    "\n"
    "Run a command while holding a cluster-wide lock.\n"
    "\n"
    "Options:\n"
    "  -m <mode>        NL, CR, CW, PR (shared), PW or EX (exclusive, the default)\n"
    "  -n               Fail instead of waiting for another holder\n"
    "  -w <seconds>     Wait at most this long\n"
    "  -E <status>      Exit status if the lock is not granted (default 1)\n"
    "  -h, --help       Print this help\n"
    "  -V               Print the version\n"
    "\n"
    "Exit status: that of the command; 1 lock not granted, 64 usage error, 69 dlmd unavailable,\n"
    "75 lock lost, 126 command cannot be run, 127 command not found.\n";

struct options {
    int mode;
    uint32_t flags;
    uint64_t centiseconds;
    int conflict_status;
    const char *lockspace;
    const char *name;
    char **command;
};

static int parse_mode(const char *text) {
    static const char *const modes[] = {"NL", "CR", "CW", "PR", "PW", "EX"};
    for (int mode = LKM_NLMODE; mode <= LKM_EXMODE; mode++) {
        if (strcasecmp(text, modes[mode]) == 0) {
            return mode;
        }
    }
    errx(EX_USAGE, "-m %s: unknown mode; use NL, CR, CW, PR, PW or EX", text);
}

static double parse_number(char option, const char *text, int most) {
    char *end;
    double value = strtod(text, &end);
    if (end == text || *end || !(value >= 0 && value <= most)) {
        errx(EX_USAGE, "-%c %s: use a number from 0 to %d", option, text, most);
    }
    return value;
}

static const char *parse_name(const char *what, const char *text) {
    if (!*text || strlen(text) > DLM_RESNAME_MAXLEN) {
        errx(EX_USAGE, "the %s has %zu bytes; use 1 to %d", what, strlen(text), DLM_RESNAME_MAXLEN);
    }
    return text;
}

static struct options parse(int count, char **words) {
    static const struct option longs[] = {{"help", no_argument, NULL, 'h'}, {"version", no_argument, NULL, 'V'}, {0}};
    struct options options = {.mode = LKM_EXMODE, .conflict_status = 1};
    words[0] = program_invocation_short_name;
    for (int letter; (letter = getopt_long(count, words, "+m:nw:E:hV", longs, NULL)) != -1;) {
        switch (letter) {
        case 'm':
            options.mode = parse_mode(optarg);
            break;
        case 'n':
            options.flags |= LKF_TIMEOUT | LKF_NOQUEUE | LKF_NOQUEUEBAST;
            break;
        case 'w':
            options.flags |= LKF_TIMEOUT;
            options.centiseconds = 100 * parse_number('w', optarg, INT32_MAX / 100);
            break;
        case 'E':
            options.conflict_status = parse_number('E', optarg, 255);
            break;
        case 'h':
            fputs(HELP, stdout);
            exit(0);
        case 'V':
            puts("dlm_lock " VERSION);
            exit(0);
        default:
            exit(EX_USAGE);
        }
    }
    if (options.flags & LKF_TIMEOUT && options.centiseconds == 0) {
        options.flags |= LKF_NOQUEUE | LKF_NOQUEUEBAST;
        options.centiseconds = NONBLOCK_CENTISECONDS;
    }
    int command = optind + 2 + (optind + 2 < count && strcmp(words[optind + 2], "--") == 0);
    if (command >= count) {
        errx(EX_USAGE, "a lockspace, a lock name and a command are required; see dlm_lock -h");
    }
    options.lockspace = parse_name("lockspace", words[optind]);
    options.name = parse_name("lock name", words[optind + 1]);
    options.command = words + command;
    return options;
}

/* Returns the connection that holds the lock. */
static int acquire(struct options *options) {
    static struct dlm_lksb status;
    struct handle *space = open_handle(OPEN_LOCKSPACE, options->lockspace, 0, 0);
    if (!space && errno == EUNATCH) {
        errx(EX_UNAVAILABLE, "dlmd is not running on this node; start the cman service");
    }
    if (!space) {
        err(EX_UNAVAILABLE, "cannot open lockspace %s", options->lockspace);
    }
    int error = dlm_ls_lockx(space, options->mode, &status, options->flags | LKF_WAIT, options->name,
            strlen(options->name), 0, NULL, NULL, NULL, NULL, &options->centiseconds) ? errno : status.sb_status;
    if (error == EAGAIN || error == ETIMEDOUT) {
        exit(options->conflict_status);
    }
    if (error) {
        errx(EX_UNAVAILABLE, "cannot lock %s: %s", options->name, strerror(error));
    }
    return space->fd;
}

static int supervise(pid_t child, int connection, int signals) {
    struct pollfd watched[] = {{.fd = connection, .events = POLLRDHUP}, {.fd = signals, .events = POLLIN}};
    int status;
    while (waitpid(child, &status, WNOHANG) != child) {
        struct signalfd_siginfo caught;
        if (poll(watched, 2, -1) < 0) {
            continue;
        }
        if (watched[0].revents) {
            kill(child, SIGKILL);
            waitpid(child, NULL, 0);
            errx(EX_TEMPFAIL, "dlmd has exited and the lock is lost; the command was killed");
        }
        /* A terminal's signals have reached the command already. */
        if (read(signals, &caught, sizeof caught) > 0 && caught.ssi_signo != SIGCHLD && caught.ssi_code != SI_KERNEL) {
            kill(child, caught.ssi_signo);
        }
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int main(int count, char **words) {
    struct options options = parse(count, words);
    /* A copy that survives exec, above the descriptors that shell scripts redirect. */
    int connection = fcntl(acquire(&options), F_DUPFD, 10);
    sigset_t handled, before;
    sigemptyset(&handled);
    for (const int *number = (int[]) {SIGCHLD, SIGHUP, SIGINT, SIGQUIT, SIGTERM, 0}; *number; number++) {
        sigaddset(&handled, *number);
    }
    signal(SIGCHLD, SIG_DFL);
    sigprocmask(SIG_BLOCK, &handled, &before);
    int signals = signalfd(-1, &handled, SFD_CLOEXEC);
    pid_t child = connection < 0 || signals < 0 ? -1 : fork();
    if (child > 0) {
        return supervise(child, connection, signals);
    }
    if (child == 0) {
        sigprocmask(SIG_SETMASK, &before, NULL);
        execvp(options.command[0], options.command);
    }
    err(errno == ENOENT ? 127 : 126, "cannot run %s", options.command[0]);
}
