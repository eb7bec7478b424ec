"""A FUSE file system that takes requests and never answers, so whoever touches it cannot be killed.

Run it in a mount namespace of its own, with the mount point as argument. It prints one line when it is mounted and one
for each request. It exits when its input closes, and that releases all waiting processes.
"""
import ctypes
import os
import select
import struct
import sys

INIT = 26
INTERRUPT = 36

device = os.open("/dev/fuse", os.O_RDWR | os.O_NONBLOCK)
options = f"fd={device},rootmode=40000,user_id=0,group_id=0"
if ctypes.CDLL(None).mount(b"hung", sys.argv[1].encode(), b"fuse", ctypes.c_ulong(0), options.encode()) != 0:
    sys.exit("cannot mount")
while sys.stdin not in select.select([device, sys.stdin], [], [])[0]:
    try:
        _, operation, number = struct.unpack_from("IIQ", os.read(device, 1 << 20))
    except BlockingIOError:
        continue
    if operation == INIT:
        os.write(device, struct.pack("IiQIIIIHHI", 40, 0, number, 7, 22, 0, 0, 0, 0, 4096))
        print("mounted", flush=True)
    elif operation != INTERRUPT:
        print("request", flush=True)
