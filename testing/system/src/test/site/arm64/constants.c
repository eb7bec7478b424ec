/* Compiles only if the constants of the Java code, which NativeCalls prints into java.h, are those of the C headers. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/rtnetlink.h>
#include <linux/watchdog.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stddef.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "java.h"

#define HOLDS(condition) _Static_assert(condition, #condition)
#define SAME(class, name) _Static_assert(class##_##name == name, #class "." #name)

SAME(ArmedDevice, O_WRONLY);
SAME(ArmedDevice, O_NONBLOCK);
SAME(ArmedDevice, ENOENT);
SAME(ArmedDevice, EIO);
SAME(ArmedDevice, EBUSY);
SAME(ArmedDevice, WDIOC_GETSUPPORT);
SAME(ArmedDevice, WDIOC_GETTIMEOUT);
SAME(ArmedDevice, WDIOC_SETTIMEOUT);
SAME(ArmedDevice, WDIOC_SETPRETIMEOUT);
SAME(ArmedDevice, WDIOF_MAGICCLOSE);
SAME(ArmedDevice, WDIOF_ALARMONLY);
HOLDS(ArmedDevice_INFO_INTS * sizeof(int) == sizeof(struct watchdog_info));
HOLDS(ArmedDevice_IDENTITY_OFFSET == offsetof(struct watchdog_info, identity));

SAME(AddressRemovals, NETLINK_ROUTE);
SAME(AddressRemovals, RTMGRP_IPV4_IFADDR);
SAME(AddressRemovals, RTMGRP_IPV6_IFADDR);
SAME(AddressRemovals, RTM_DELADDR);
SAME(AddressRemovals, IFA_ADDRESS);
HOLDS(AddressRemovals_HEADER_BYTES == sizeof(struct nlmsghdr) + sizeof(struct ifaddrmsg));

SAME(ChildProcess, SIGCONT);
SAME(ChildProcess, SIGSTOP);

SAME(Descriptors, AF_NETLINK);
SAME(Descriptors, SOCK_RAW);
SAME(Descriptors, SOCK_CLOEXEC);
SAME(Descriptors, EFD_CLOEXEC);
SAME(Descriptors, EFD_NONBLOCK);
SAME(Descriptors, POLLIN);
HOLDS(Descriptors_SOCKADDR_BYTES == sizeof(struct sockaddr_nl));
HOLDS(Descriptors_SYS_PIDFD_OPEN == SYS_pidfd_open);
HOLDS(Descriptors_POLLFD_BYTES == sizeof(struct pollfd));
HOLDS(Descriptors_EVENTS_OFFSET == offsetof(struct pollfd, events));
HOLDS(Descriptors_REVENTS_OFFSET == offsetof(struct pollfd, revents));

SAME(DirectFile, O_RDWR);
SAME(DirectFile, O_EXCL);
SAME(DirectFile, O_DSYNC);
SAME(DirectFile, SEEK_END);

SAME(KernelDevices, O_RDONLY);
SAME(KernelDevices, O_RDWR);
SAME(KernelDevices, O_NONBLOCK);
SAME(KernelDevices, NETLINK_KOBJECT_UEVENT);
SAME(KernelDevices, SOL_SOCKET);
SAME(KernelDevices, SO_RCVBUFFORCE);

SAME(PortProbe, SOCK_STREAM);
SAME(PortProbe, SOCK_CLOEXEC);
SAME(PortProbe, SOL_SOCKET);
SAME(PortProbe, SO_LINGER);
SAME(PortProbe, SO_SNDTIMEO);
SAME(PortProbe, SO_MARK);
SAME(PortProbe, IPPROTO_TCP);
SAME(PortProbe, TCP_QUICKACK);

SAME(SocketAddresses, AF_INET);
SAME(SocketAddresses, AF_INET6);
HOLDS(SocketAddresses_SOCKADDR_STORAGE_BYTES == sizeof(struct sockaddr_storage));

SAME(MemoryLock, RLIMIT_MEMLOCK);
HOLDS(MemoryLock_ALL_PAGES_ON_FIRST_USE == (MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT));
HOLDS((rlim_t) MemoryLock_UNLIMITED == RLIM_INFINITY);
HOLDS(sizeof(struct rlimit) == 2 * sizeof(long));

SAME(PosixSpawn, O_RDONLY);
SAME(PosixSpawn, O_CLOEXEC);
SAME(PosixSpawn, SIGCHLD);
HOLDS(PosixSpawn_O_APPENDING == (O_WRONLY | O_CREAT | O_APPEND));
HOLDS(PosixSpawn_NEW_SESSION_NO_MASK == (POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK));
HOLDS(PosixSpawn_STRUCT_BYTES >= sizeof(posix_spawnattr_t));
HOLDS(PosixSpawn_STRUCT_BYTES >= sizeof(posix_spawn_file_actions_t));

SAME(Priority, SCHED_RR);
SAME(Priority, PRIO_PROCESS);
HOLDS(sizeof(struct sched_param) == sizeof(int));

HOLDS(SpareThreads_STRUCT_BYTES >= sizeof(sem_t) && SpareThreads_STRUCT_BYTES >= sizeof(pthread_attr_t));
HOLDS(sizeof(pthread_t) == sizeof(long));

SAME(SystemCalls, O_CLOEXEC);
SAME(SystemCalls, EINTR);

SAME(SystemLog, AF_UNIX);
SAME(SystemLog, SOCK_DGRAM);
SAME(SystemLog, SOCK_CLOEXEC);
HOLDS(SystemLog_SUN_PATH_BYTES == sizeof(struct sockaddr_un) - offsetof(struct sockaddr_un, sun_path));
