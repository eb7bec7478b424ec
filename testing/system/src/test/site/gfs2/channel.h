/* The messages between a node (machine.c) and its virtual machine (inside.c). A connection has one call at a time. */
#include <err.h>
#include <errno.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#define CHANNEL_PORT 7000
#define LONGEST_DATA 65536

enum kind {
    /* The data is a path. The answer to LIST has names, each of which ends with a zero. */
    STAT, LIST, MKDIR, RMDIR, UNLINK, OPEN,
    /* The number is a descriptor in the virtual machine. */
    READ, WRITE, FSYNC, POLL, CLOSE,
    /* The data are the words of a command. Any number of OUTPUT precede the answer, which is the exit status. */
    RUN,
    /* The answer is followed by an OUTPUT for each uevent. */
    UEVENTS,
    /* The number is the stream, 1 or 2. */
    OUTPUT,
    /* The number is the result of the system call, or a negative errno. */
    ANSWER
};

struct message {
    enum kind kind;
    int number;
    int64_t first, second;      /* further arguments, in the order of the system call */
    size_t length;
    char data[LONGEST_DATA + 1];
};

static inline int must(int result, const char *what)
{
    if (result < 0) {
        err(1, "%s", what);
    }
    return result;
}

static inline bool send_message(int connection, const struct message *message)
{
    ssize_t length = offsetof(struct message, data) + message->length;
    return send(connection, message, length, MSG_NOSIGNAL) == length;
}

static inline bool receive_bytes(int connection, char *bytes, size_t length)
{
    for (size_t done = 0; done < length;) {
        ssize_t more = recv(connection, bytes + done, length - done, 0);
        if (more == 0 || (more < 0 && errno != EINTR)) {
            return false;
        }
        done += more < 0 ? 0 : more;
    }
    return true;
}

/* Puts a zero behind the data. */
static inline bool receive_message(int connection, struct message *message)
{
    if (!receive_bytes(connection, (char *) message, offsetof(struct message, data))
            || message->length > LONGEST_DATA) {
        return false;
    }
    message->data[message->length] = 0;
    return receive_bytes(connection, message->data, message->length);
}
