/* Runs in a virtual machine, and makes the system calls that its node asks for. Each connection has a thread. */
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <linux/netlink.h>
#include "channel.h"

static int list(struct message *message)
{
    DIR *directory = opendir(message->data);
    if (directory == NULL) {
        return -1;
    }
    for (struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        size_t length = strlen(entry->d_name) + 1;
        if (message->length + length > LONGEST_DATA) {
            closedir(directory);
            errno = EOVERFLOW;
            return -1;
        }
        memcpy(message->data + message->length, entry->d_name, length);
        message->length += length;
    }
    return closedir(directory);
}

static int describe(struct message *message)
{
    struct stat status;
    if (stat(message->data, &status) < 0) {
        return -1;
    }
    memcpy(message->data, &status, message->length = sizeof status);
    return 0;
}

/* The buffer is aligned for O_DIRECT. */
static int read_at(int file, struct message *message)
{
    _Alignas(4096) char bytes[LONGEST_DATA];
    int count = pread(file, bytes, message->first, message->second);
    message->length = count < 0 ? 0 : count;
    memcpy(message->data, bytes, message->length);
    return count;
}

static int await_input(int file, int millis)
{
    struct pollfd one = {.fd = file, .events = POLLIN};
    return poll(&one, 1, millis) < 0 ? -1 : one.revents;
}

static void copy_output(int connection, struct message *message, int out, int error)
{
    struct pollfd streams[] = {{.fd = out, .events = POLLIN}, {.fd = error, .events = POLLIN}};
    while (streams[0].fd >= 0 || streams[1].fd >= 0) {
        must(poll(streams, 2, -1), "poll");
        for (int i = 0; i < 2; i++) {
            if (streams[i].revents != 0) {
                message->kind = OUTPUT;
                message->number = i + 1;
                message->length = must(read(streams[i].fd, message->data, LONGEST_DATA), "read");
                if (message->length == 0 || !send_message(connection, message)) {
                    close(streams[i].fd);
                    streams[i].fd = -1;
                }
            }
        }
    }
    message->length = 0;
}

static int run(int connection, struct message *message, size_t length)
{
    char *words[256] = {NULL};
    for (size_t at = 0, count = 0; at < length && count < 255; at += strlen(message->data + at) + 1) {
        words[count++] = message->data + at;
    }
    int out[2], error[2], status;
    must(pipe2(out, O_CLOEXEC), "pipe");
    must(pipe2(error, O_CLOEXEC), "pipe");
    posix_spawn_file_actions_t streams;
    posix_spawn_file_actions_init(&streams);
    posix_spawn_file_actions_adddup2(&streams, out[1], 1);
    posix_spawn_file_actions_adddup2(&streams, error[1], 2);
    pid_t child;
    int failure = posix_spawnp(&child, words[0], &streams, NULL, words, environ);
    posix_spawn_file_actions_destroy(&streams);
    close(out[1]);
    close(error[1]);
    copy_output(connection, message, out[0], error[0]);
    if (failure != 0) {
        errno = failure;
        return -1;
    }
    must(waitpid(child, &status, 0), "wait");
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static int copy_uevents(int connection, struct message *message)
{
    struct sockaddr_nl group = {.nl_family = AF_NETLINK, .nl_groups = 1};
    int kernel = must(socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_KOBJECT_UEVENT), "socket");
    must(bind(kernel, (struct sockaddr *) &group, sizeof group), "bind");
    message->kind = ANSWER;
    while (send_message(connection, message)) {
        message->kind = OUTPUT;
        message->length = must(recv(kernel, message->data, LONGEST_DATA, 0), "uevent");
    }
    return close(kernel);
}

/* Returns like a system call, and leaves the answer's data in the message. */
static int perform(int connection, struct message *message)
{
    size_t length = message->length;
    int file = message->number;
    message->length = 0;
    switch (message->kind) {
    case STAT:
        return describe(message);
    case LIST:
        return list(message);
    case MKDIR:
        return mkdir(message->data, message->first);
    case RMDIR:
        return rmdir(message->data);
    case UNLINK:
        return unlink(message->data);
    case OPEN:
        return open(message->data, message->first | O_CLOEXEC, (mode_t) message->second);
    case READ:
        return read_at(file, message);
    case WRITE:
        return pwrite(file, message->data, length, message->first);
    case FSYNC:
        return fsync(file);
    case POLL:
        return await_input(file, message->first);
    case CLOSE:
        return close(file);
    case RUN:
        return run(connection, message, length);
    case UEVENTS:
        return copy_uevents(connection, message);
    default:
        errno = ENOSYS;
        return -1;
    }
}

static void *serve(void *argument)
{
    int connection = (intptr_t) argument;
    struct message message;
    while (receive_message(connection, &message)) {
        int result = perform(connection, &message);
        message.number = result < 0 ? -errno : result;
        message.kind = ANSWER;
        send_message(connection, &message);
    }
    close(connection);
    return NULL;
}

int main(void)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(CHANNEL_PORT)};
    int listener = must(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
    must(setsockopt(listener, IPPROTO_TCP, TCP_NODELAY, &(int) {1}, sizeof(int)), "setsockopt");
    must(bind(listener, (struct sockaddr *) &address, sizeof address), "bind");
    must(listen(listener, 64), "listen");
    warnx("listening");
    for (pthread_t thread;; pthread_detach(thread)) {
        intptr_t connection = must(accept4(listener, NULL, NULL, SOCK_CLOEXEC), "accept");
        if (pthread_create(&thread, NULL, serve, (void *) connection) != 0) {
            errx(1, "cannot start a thread");
        }
    }
}
