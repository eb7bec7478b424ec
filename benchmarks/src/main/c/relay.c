/*
 * The message passing of a three-node lock manager and nothing else: no locks, directory, confirmations or TLS.
 * A request goes to its master and comes back as a grant; an unlock only goes there.
 *
 *   relay NODE SOCKET        on 10.77.0.NODE
 */
#include <arpa/inet.h>
#include <err.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { NODES = 3, PORT = 21065, FILES = 64, BATCH = 256 };
enum { REQUEST, UNLOCK, GRANT };

struct message { unsigned char kind, master, origin, client; };

static struct { struct message messages[BATCH]; size_t count; } output[FILES];
static int self, poller, peers[NODES + 1];

static int must(int result, const char *what)
{
    if (result < 0)
        err(1, "%s", what);
    return result;
}

static int watch(int fd)
{
    if (fd >= FILES)
        errx(1, "too many connections");
    must(epoll_ctl(poller, EPOLL_CTL_ADD, fd, &(struct epoll_event) { EPOLLIN, { .fd = fd } }), "epoll_ctl");
    return fd;
}

static int listen_on(int family, const void *address, socklen_t length)
{
    int fd = must(socket(family, SOCK_STREAM, 0), "socket");
    must(bind(fd, address, length), "bind");
    must(listen(fd, FILES), "listen");
    return fd;
}

static struct sockaddr_in address_of(int node)
{
    return (struct sockaddr_in) { .sin_family = AF_INET, .sin_port = htons(PORT),
        .sin_addr = { htonl(10 << 24 | 77 << 16 | node) } };
}

static void add_peer(int node, int fd)
{
    must(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int) { 1 }, sizeof(int)), "TCP_NODELAY");
    peers[node] = watch(fd);
}

/* Each node connects to those below it. */
static void connect_peers(void)
{
    struct sockaddr_in address = address_of(self);
    int server = listen_on(AF_INET, &address, sizeof address);
    for (int node = 1; node < self; node++) {
        int fd = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
        address = address_of(node);
        while (connect(fd, (void *) &address, sizeof address) < 0)
            usleep(10000);
        add_peer(node, fd);
    }
    for (int node = self; node < NODES; node++) {
        int fd = must(accept(server, (void *) &address, &(socklen_t) { sizeof address }), "accept");
        add_peer(ntohl(address.sin_addr.s_addr) & 0xff, fd);
    }
}

static void flush(int fd)
{
    if (output[fd].count > 0 && write(fd, output[fd].messages, output[fd].count * sizeof(struct message)) < 0)
        warn("write");
    output[fd].count = 0;
}

static void route(struct message message)
{
    if (message.master == self && message.kind == UNLOCK)
        return;
    if (message.master == self)
        message.kind = GRANT;
    int node = message.kind == GRANT ? message.origin : message.master;
    int fd = node == self ? message.client : peers[node];
    output[fd].messages[output[fd].count++] = message;
    if (output[fd].count == BATCH)
        flush(fd);
}

static void receive(int fd)
{
    struct message input[BATCH];
    ssize_t bytes = read(fd, input, sizeof input);
    if (bytes <= 0) {
        close(fd);
        return;
    }
    if (bytes % sizeof *input != 0)
        errx(1, "a message was split");
    for (size_t i = 0; i < bytes / sizeof *input; i++) {
        if (input[i].origin == 0) {
            input[i].origin = self;
            input[i].client = fd;
        }
        route(input[i]);
    }
}

int main(int argc, char **argv)
{
    struct sockaddr_un path = { .sun_family = AF_UNIX };
    if (argc != 3 || (self = atoi(argv[1])) < 1 || self > NODES || strlen(argv[2]) >= sizeof path.sun_path)
        errx(2, "usage: relay 1|2|3 SOCKET");
    strcpy(path.sun_path, argv[2]);
    signal(SIGPIPE, SIG_IGN);
    poller = must(epoll_create1(0), "epoll_create1");
    int local = watch(listen_on(AF_UNIX, &path, sizeof path));
    connect_peers();
    for (;;) {
        struct epoll_event events[FILES];
        int ready = epoll_wait(poller, events, FILES, -1);
        for (int i = 0; i < ready; i++) {
            if (events[i].data.fd == local)
                watch(must(accept(local, NULL, NULL), "accept"));
            else
                receive(events[i].data.fd);
        }
        for (int fd = 0; fd < FILES; fd++)
            flush(fd);
    }
}
