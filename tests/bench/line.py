# SPDX-License-Identifier: LGPL-2.1-or-later
"""A slow line to a port on loopback. Unlike a browser's own throttling, it delays handshakes and WebSockets alike.

It loses nothing, and TCP has no slow start on it."""

import asyncio
import contextlib
import threading
import time

BYTES_PER_SECOND = 1_250_000  # 10 Mbit/s in each direction, for all connections together


class Line(contextlib.AbstractContextManager):
    def __init__(self, far_port: int, round_trip_seconds: float) -> None:
        self.far_port = far_port
        self.round_trip_seconds = round_trip_seconds
        self.busy_until = {"up": 0.0, "down": 0.0}
        self.writers: list[asyncio.StreamWriter] = []
        self.loop = asyncio.new_event_loop()
        self.server = self.loop.run_until_complete(asyncio.start_server(self.connect, "127.0.0.1"))
        self.port = self.server.sockets[0].getsockname()[1]
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def __exit__(self, *error: object) -> None:
        self.loop.call_soon_threadsafe(self.server.close)
        self.hang_up()

    def hang_up(self) -> None:
        """Ends all connections, as a pause between two visits does."""
        async def close_all() -> None:
            while self.writers:
                self.writers.pop().transport.abort()
        asyncio.run_coroutine_threadsafe(close_all(), self.loop).result()

    async def connect(self, near_reader: asyncio.StreamReader, near_writer: asyncio.StreamWriter) -> None:
        far_reader, far_writer = await asyncio.open_connection("127.0.0.1", self.far_port)
        self.writers += [near_writer, far_writer]
        await asyncio.sleep(self.round_trip_seconds)  # the handshake
        await asyncio.gather(self.carry("up", near_reader, far_writer), self.carry("down", far_reader, near_writer))

    def arrival_of(self, direction: str, size: int) -> float:
        self.busy_until[direction] = max(self.busy_until[direction], time.monotonic()) + size / BYTES_PER_SECOND
        return self.busy_until[direction] + self.round_trip_seconds / 2

    async def carry(self, direction: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        def deliver(data: bytes) -> None:
            if not writer.is_closing():
                writer.write(data)

        with contextlib.suppress(OSError):
            while data := await reader.read(65536):
                self.loop.call_at(self.arrival_of(direction, len(data)), deliver, data)
        self.loop.call_at(self.arrival_of(direction, 1), writer.close)
