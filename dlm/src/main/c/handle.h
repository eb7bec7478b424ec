/*
 * A lockspace handle: one connection to dlmd. One thread at a time reads it and runs the callbacks, which keeps them in
 * order. That is the handle's own thread if it has one, else whoever waits or dispatches.
 */
#ifndef QUORATE_HANDLE_H
#define QUORATE_HANDLE_H

#include <pthread.h>

#include "frame.h"
#include "libdlm.h"

#pragma GCC visibility push(hidden)

struct handle;

/* Takes what concerns locks. Called with the mutex, by the thread that reads. */
struct listener {
    void (*received)(struct handle *handle, const struct frame *frame);
    void (*failed)(struct handle *handle); /* the handle's error says why */
};

struct handle {
    char name[DLM_LOCKSPACE_LEN + 1];
    int fd;
    const struct listener *listener;
    pid_t pid;              /* of the process with the thread; a forked child must not end the connection */
    struct handle *next;    /* among the open handles */
    pthread_mutex_t mutex;  /* guards all below; released while reading and during callbacks */
    pthread_cond_t changed;
    int references;         /* the program's, the thread's, and one for each call in progress */
    int error;              /* why the connection is unusable; 0 while it works */
    bool closed;
    bool threaded;
    pthread_t thread;
    int reading;            /* the nesting depth of "reader": a callback may wait for another result */
    pthread_t reader;
    uint32_t last_call;     /* ids below 2^32 are calls, higher ones are operations on locks */
    struct waiter *waiters;
    void *locks;            /* a tsearch(3) tree, by id */
};

/* Between these two, which nest, the thread is not cancelled: it would leave a mutex locked and a waiter behind. */
void defer_cancellation(void);
void allow_cancellation(void);

/* All further functions but connect_handle, enter and result need the mutex. */
struct handle *connect_handle(const char *name, const struct listener *listener);
void enter(struct handle *handle);
/* Undoes enter and returns result(error). */
int leave(struct handle *handle, int error);
/* Turns an errno value into the convention of the API. */
int result(int error);
/* Sends a request and returns its refusal, or 0. */
int call(struct handle *handle, struct frame *request);
/* Waits for the answer to a request and returns its status. */
int await(struct handle *handle, uint64_t id);
/* Hands a status to those who await it; false if nobody does. */
bool wake(struct handle *handle, uint64_t id, int status);

#pragma GCC visibility pop

#endif
