#include "frame.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { LENGTH_BYTES = 4, HEADER_BYTES = 12, GREETING_MILLIS = 10000 };
enum { CBOR_POSITIVE = 0x1b, CBOR_NEGATIVE = 0x3b, CBOR_TEXT = 0x78, CBOR_MAP = 0xa0, CBOR_FALSE = 0xf4, CBOR_TRUE };

void put_bytes(struct frame *frame, const void *bytes, size_t length) {
    assert(frame->length + length <= sizeof frame->payload);
    memcpy(frame->payload + frame->length, bytes, length);
    frame->length += length;
}

void put_number(struct frame *frame, uint64_t value, int bytes) {
    while (bytes-- > 0) {
        unsigned char byte = value >> 8 * bytes;
        put_bytes(frame, &byte, 1);
    }
}

uint64_t number_at(const unsigned char *at, int bytes) {
    uint64_t value = 0;
    while (bytes-- > 0) {
        value = value << 8 | *at++;
    }
    return value;
}

static void put_text(struct frame *frame, const char *text) {
    put_number(frame, CBOR_TEXT, 1);
    put_number(frame, strlen(text), 1);
    put_bytes(frame, text, strlen(text));
}

void put_record(struct frame *frame, int fields) {
    put_number(frame, CBOR_MAP + fields, 1);
}

void put_text_field(struct frame *frame, const char *name, const char *value) {
    put_text(frame, name);
    put_text(frame, value);
}

void put_number_field(struct frame *frame, const char *name, int64_t value) {
    put_text(frame, name);
    put_number(frame, value < 0 ? CBOR_NEGATIVE : CBOR_POSITIVE, 1);
    put_number(frame, value < 0 ? ~value : value, 8);
}

void put_flag_field(struct frame *frame, const char *name, bool value) {
    put_text(frame, name);
    put_number(frame, value ? CBOR_TRUE : CBOR_FALSE, 1);
}

/* Sends (POLLOUT) or receives (POLLIN) all bytes, even if the program has made the socket non-blocking. */
static int transfer(int fd, unsigned char *at, size_t left, short direction) {
    while (left > 0) {
        ssize_t count = direction == POLLOUT ? send(fd, at, left, MSG_NOSIGNAL) : recv(fd, at, left, 0);
        if (count > 0) {
            at += count;
            left -= count;
        } else if (count < 0 && errno == EAGAIN) {
            poll(&(struct pollfd) {.fd = fd, .events = direction}, 1, -1);
        } else if (count == 0 || errno != EINTR) {
            return ENOTCONN;
        }
    }
    return 0;
}

int send_frame(int fd, const struct frame *frame) {
    struct frame whole = {0};
    put_number(&whole, HEADER_BYTES + frame->length, LENGTH_BYTES);
    put_number(&whole, frame->kind, 1);
    put_number(&whole, 0, 1);
    put_number(&whole, frame->type, 2);
    put_number(&whole, frame->id, 8);
    put_bytes(&whole, frame->payload, frame->length);
    return transfer(fd, whole.payload, whole.length, POLLOUT);
}

int receive_frame(int fd, struct frame *frame) {
    unsigned char header[LENGTH_BYTES + HEADER_BYTES];
    int error = transfer(fd, header, sizeof header, POLLIN);
    if (error) {
        return error;
    }
    frame->length = number_at(header, LENGTH_BYTES) - HEADER_BYTES;
    frame->kind = header[4];
    frame->type = number_at(header + 6, 2);
    frame->id = number_at(header + 8, 8);
    return frame->length > sizeof frame->payload ? EPROTO : transfer(fd, frame->payload, frame->length, POLLIN);
}

int refusal_of(const struct frame *frame) {
    /* The field "code" with its value, as CBOR: 'd', 'e' and 'f' introduce texts of 4, 5 and 6 bytes. */
    static const struct { const char *field; int error; } codes[] = {
        {"dcodefEACCES", EACCES}, {"dcodeeEBUSY", EBUSY}, {"dcodefEEXIST", EEXIST}, {"dcodefENOENT", ENOENT},
        {"dcodefENOMEM", ENOMEM},
    };
    if (frame->kind != REFUSAL) {
        return 0;
    }
    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
        size_t length = strlen(codes[i].field);
        if (frame->length > length && memcmp(frame->payload + 1, codes[i].field, length) == 0) {
            return codes[i].error;
        }
    }
    return EINVAL;
}

static int greet(int fd) {
    struct frame hello = {.kind = EVENT, .type = HELLO};
    put_record(&hello, 2);
    put_number_field(&hello, "protocol", 1);
    put_text_field(&hello, "program", "libdlm");
    int error = send_frame(fd, &hello);
    if (!error && poll(&(struct pollfd) {.fd = fd, .events = POLLIN}, 1, GREETING_MILLIS) == 0) {
        return ETIMEDOUT;
    }
    return error ? error : receive_frame(fd, &hello);
}

int connect_to_dlmd(int *fd) {
    const char *root = secure_getenv("QUORATE_ROOT");
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    size_t length = snprintf(address.sun_path, sizeof address.sun_path, "%s/run/cluster/dlmd.sock", root ? root : "");
    if (length >= sizeof address.sun_path) {
        return ENAMETOOLONG;
    }
    *fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (*fd < 0) {
        return errno;
    }
    int error = connect(*fd, (struct sockaddr *) &address, sizeof address) ? errno : greet(*fd);
    if (error) {
        close(*fd);
    }
    return error == ENOENT || error == ECONNREFUSED ? EUNATCH : error;
}
