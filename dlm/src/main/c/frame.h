/* The frames on dlmd.sock; see docs/dev/protocol.md. Functions that can fail return 0 or an errno value. */
#ifndef QUORATE_FRAME_H
#define QUORATE_FRAME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#pragma GCC visibility push(hidden)

enum frame_kind { REQUEST, REPLY, REFUSAL, EVENT };

/* The numbers of DlmProtocol.java. */
enum request_type {
    HELLO = 0, OPEN_LOCKSPACE = 1, LOCK = 3, CONVERT = 4, UNLOCK = 5, CREATE_LOCKSPACE = 11, ATTACH_LOCKSPACE = 12,
    RELEASE_LOCKSPACE = 13, PURGE_PROCESS = 14, JOIN_TRANSACTION = 15, CANCEL_DEADLOCKED = 17
};
enum { BLOCKING_EVENT = 1 };

struct frame {
    enum frame_kind kind;
    int type;
    uint64_t id;
    size_t length;
    unsigned char payload[1024];
};

/* Fixed layouts, big endian. */
void put_number(struct frame *frame, uint64_t value, int bytes);
void put_bytes(struct frame *frame, const void *bytes, size_t length);
uint64_t number_at(const unsigned char *at, int bytes);

/* CBOR records: the number of fields, then each field. */
void put_record(struct frame *frame, int fields);
void put_text_field(struct frame *frame, const char *name, const char *value);
void put_number_field(struct frame *frame, const char *name, int64_t value);
void put_flag_field(struct frame *frame, const char *name, bool value);

int connect_to_dlmd(int *fd);
int send_frame(int fd, const struct frame *frame);
/* Reads no further than the frame's end, so that poll(2) on the socket tells whether another has come. */
int receive_frame(int fd, struct frame *frame);
/* The errno value that a refusal names; 0 for any other frame. */
int refusal_of(const struct frame *frame);

#pragma GCC visibility pop

#endif
