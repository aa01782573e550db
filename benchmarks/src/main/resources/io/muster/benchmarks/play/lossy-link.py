"""A link with delay and loss, for kernels without netem. Arguments: device, delay in ms, loss from 0 to 1.

Each packet that is routed into the device returns with its two addresses swapped, which keeps its checksums valid. So
the far address stands for this machine, seen over the link.
"""
import collections
import fcntl
import os
import random
import select
import struct
import sys
import time

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001


def carry(device: str, delay_s: float, loss: float) -> None:
    tun = os.open('/dev/net/tun', os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack('16sH', device.encode(), TUN_WITHOUT_HEADER))
    print('ready', flush=True)
    draws = random.Random(1)
    waiting = collections.deque()
    while True:
        timeout_s = max(0.0, waiting[0][0] - time.monotonic()) if waiting else None
        readable = select.select([tun, sys.stdin], [], [], timeout_s)[0]
        if sys.stdin in readable:
            return
        if readable:
            packet = os.read(tun, 2048)
            if packet[0] >> 4 == 4 and draws.random() >= loss:
                waiting.append((time.monotonic() + delay_s, packet[:12] + packet[16:20] + packet[12:16] + packet[20:]))
        while waiting and waiting[0][0] <= time.monotonic():
            os.write(tun, waiting.popleft()[1])


carry(sys.argv[1], int(sys.argv[2]) / 1000, float(sys.argv[3]))
