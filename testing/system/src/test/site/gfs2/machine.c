/*
 * Runs on a node, and shows it the kernel of its virtual machine.
 *
 *   machine run COMMAND...             runs the command there, with its output and exit status but without input
 *   machine files THERE HERE OPTIONS   mounts the directory THERE by FUSE, and goes to the background
 *   machine uevents                    goes to the background, and repeats each uevent in this network namespace
 *   machine stamp                      copies its input, with the milliseconds since 1970 before each line
 *
 * Nothing is cached, and a call that hangs in the virtual machine hangs here too. Devices appear as regular files.
 */
#define _GNU_SOURCE
#define FUSE_USE_VERSION 31
#include <arpa/inet.h>
#include <fuse.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <linux/netlink.h>
#include "channel.h"

#define MACHINE_ADDRESS "192.168.120.2"
#define MOST_FILES 1024

static const char *there;

/* Guards the rest. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static int idle_connections[MOST_FILES], idle_count;
/* By the descriptor in the virtual machine. A file has a poller as long as a thread awaits its input. */
static bool is_open[MOST_FILES];
static struct fuse_pollhandle *pollers[MOST_FILES];

static int take_connection(void)
{
    pthread_mutex_lock(&mutex);
    int connection = idle_count > 0 ? idle_connections[--idle_count] : -1;
    pthread_mutex_unlock(&mutex);
    if (connection < 0) {
        struct sockaddr_in address = {AF_INET, htons(CHANNEL_PORT), {inet_addr(MACHINE_ADDRESS)}};
        connection = must(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
        must(setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &(int) {1}, sizeof(int)), "setsockopt");
        must(connect(connection, (struct sockaddr *) &address, sizeof address), "connect to the virtual machine");
    }
    return connection;
}

static void await_answer(int connection, struct message *message)
{
    while (receive_message(connection, message)) {
        if (message->kind == ANSWER) {
            return;
        }
        FILE *stream = message->number == 1 ? stdout : stderr;
        fwrite(message->data, 1, message->length, stream);
        fflush(stream);
    }
    errx(1, "the virtual machine has closed the connection");
}

/* Replaces the message by its answer, and returns the result. */
static int call(struct message *message)
{
    int connection = take_connection();
    send_message(connection, message);
    await_answer(connection, message);
    pthread_mutex_lock(&mutex);
    idle_connections[idle_count++] = connection;
    pthread_mutex_unlock(&mutex);
    return message->number;
}

static int call_on(const char *path, struct message *message)
{
    message->length = snprintf(message->data, LONGEST_DATA, "%s%s", there, path);
    return call(message);
}

static int describe(const char *path, struct stat *status, struct fuse_file_info *file)
{
    struct message message = {STAT};
    if (call_on(path, &message) == 0) {
        memcpy(status, message.data, sizeof *status);
        if (!S_ISDIR(status->st_mode)) {
            status->st_mode = S_IFREG | (status->st_mode & ~S_IFMT);
        }
    }
    return message.number;
}

static int list(const char *path, void *names, fuse_fill_dir_t add, off_t offset, struct fuse_file_info *file,
        enum fuse_readdir_flags flags)
{
    struct message message = {LIST};
    call_on(path, &message);
    for (size_t at = 0; at < message.length; at += strlen(message.data + at) + 1) {
        add(names, message.data + at, NULL, 0, 0);
    }
    return message.number;
}

static int make_directory(const char *path, mode_t mode)
{
    return call_on(path, &(struct message) {MKDIR, .first = mode});
}

static int remove_directory(const char *path)
{
    return call_on(path, &(struct message) {RMDIR});
}

static int remove_file(const char *path)
{
    return call_on(path, &(struct message) {UNLINK});
}

static int create_file(const char *path, mode_t mode, struct fuse_file_info *file)
{
    int descriptor = call_on(path, &(struct message) {OPEN, .first = file->flags, .second = mode});
    if (descriptor < 0) {
        return descriptor;
    }
    file->fh = descriptor;
    is_open[descriptor] = true;
    return 0;
}

static int open_file(const char *path, struct fuse_file_info *file)
{
    return create_file(path, 0, file);
}

static int read_file(const char *path, char *bytes, size_t length, off_t offset, struct fuse_file_info *file)
{
    struct message message = {READ, file->fh, length < LONGEST_DATA ? length : LONGEST_DATA, offset};
    call(&message);
    memcpy(bytes, message.data, message.length);
    return message.number;
}

static int write_file(const char *path, const char *bytes, size_t length, off_t offset, struct fuse_file_info *file)
{
    struct message message = {WRITE, file->fh, offset, .length = length < LONGEST_DATA ? length : LONGEST_DATA};
    memcpy(message.data, bytes, message.length);
    return call(&message);
}

static int sync_file(const char *path, int data_only, struct fuse_file_info *file)
{
    return call(&(struct message) {FSYNC, file->fh});
}

static int close_file(const char *path, struct fuse_file_info *file)
{
    is_open[file->fh] = false;
    return call(&(struct message) {CLOSE, file->fh});
}

static struct fuse_pollhandle *replace_poller(int descriptor, struct fuse_pollhandle *poller)
{
    pthread_mutex_lock(&mutex);
    struct fuse_pollhandle *former = pollers[descriptor];
    pollers[descriptor] = poller;
    pthread_mutex_unlock(&mutex);
    return former;
}

static void *wake_poller(void *argument)
{
    int descriptor = (intptr_t) argument;
    call(&(struct message) {POLL, descriptor, -1});
    struct fuse_pollhandle *poller = replace_poller(descriptor, NULL);
    fuse_notify_poll(poller);
    fuse_pollhandle_destroy(poller);
    return NULL;
}

static int poll_file(const char *path, struct fuse_file_info *file, struct fuse_pollhandle *poller, unsigned *events)
{
    int found = call(&(struct message) {POLL, file->fh, 0});
    *events = found < 0 ? POLLERR : found;
    if (poller != NULL && found == 0 && (poller = replace_poller(file->fh, poller)) == NULL) {
        pthread_t thread;
        if (pthread_create(&thread, NULL, wake_poller, (void *) (intptr_t) file->fh) != 0) {
            errx(1, "cannot start a thread");
        }
        pthread_detach(thread);
    }
    if (poller != NULL) {
        fuse_pollhandle_destroy(poller);
    }
    return 0;
}

static void *begin(struct fuse_conn_info *connection, struct fuse_config *config)
{
    config->entry_timeout = config->attr_timeout = config->negative_timeout = 0;
    config->direct_io = config->hard_remove = 1;
    connection->want &= ~FUSE_CAP_READDIRPLUS;
    return NULL;
}

/* An unmount drops the releases that are under way, and their files would keep the real file system busy. */
static void end(void *unused)
{
    for (int descriptor = 0; descriptor < MOST_FILES; descriptor++) {
        if (is_open[descriptor]) {
            call(&(struct message) {CLOSE, descriptor});
        }
    }
}

static int mount_files(char *here, char *options)
{
    static const struct fuse_operations operations = {
        .init = begin, .destroy = end, .getattr = describe, .readdir = list, .mkdir = make_directory,
        .rmdir = remove_directory, .unlink = remove_file, .create = create_file, .open = open_file,
        .read = read_file, .write = write_file, .fsync = sync_file, .poll = poll_file, .release = close_file};
    char *words[] = {"machine", here, "-o", options, "-o", "allow_other,max_threads=100"};
    return fuse_main(6, words, &operations, NULL);
}

static int run(char **words)
{
    struct message message = {RUN};
    for (char **word = words; *word != NULL; word++) {
        if (message.length + strlen(*word) >= LONGEST_DATA) {
            errx(2, "the command is too long");
        }
        message.length = stpcpy(message.data + message.length, *word) + 1 - message.data;
    }
    if (call(&message) < 0) {
        errx(127, "%s: %s", words[0], strerror(-message.number));
    }
    return message.number;
}

/* The kernel sends a uevent that root has sent to it on to the namespace's listeners, as one of its own. */
static int repeat_uevents(void)
{
    struct message message = {UEVENTS};
    int connection = take_connection();
    int kernel = must(socket(AF_NETLINK, SOCK_DGRAM, NETLINK_KOBJECT_UEVENT), "socket");
    send_message(connection, &message);
    await_answer(connection, &message);
    must(daemon(0, 1), "daemon");
    while (receive_message(connection, &message)) {
        struct nlmsghdr head = {NLMSG_LENGTH(message.length), NLMSG_MIN_TYPE, NLM_F_REQUEST};
        struct iovec parts[] = {{&head, sizeof head}, {message.data, message.length}};
        must(sendmsg(kernel, &(struct msghdr) {.msg_iov = parts, .msg_iovlen = 2}, 0), "uevent");
    }
    return 1;
}

static int stamp(void)
{
    setlinebuf(stdout);
    for (char line[256]; fgets(line, sizeof line, stdin) != NULL;) {
        struct timespec now;
        clock_gettime(CLOCK_REALTIME, &now);
        printf("%ld %s", now.tv_sec * 1000 + now.tv_nsec / 1000000, line);
    }
    return 0;
}

int main(int count, char **words)
{
    if (count > 2 && strcmp(words[1], "run") == 0) {
        return run(words + 2);
    }
    if (count == 5 && strcmp(words[1], "files") == 0) {
        there = words[2];
        return mount_files(words[3], words[4]);
    }
    if (count == 2 && strcmp(words[1], "uevents") == 0) {
        return repeat_uevents();
    }
    if (count == 2 && strcmp(words[1], "stamp") == 0) {
        return stamp();
    }
    errx(2, "unknown command");
}
