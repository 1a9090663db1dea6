"""A WebSocket server that echoes, or with the arguments HOST [hold] its client, which runs until the file `end` exists.

The client makes a new connection for each message, unless it is to hold one.
"""
import asyncio
import os
import sys

import websockets


async def echo(socket):
    async for message in socket:
        await socket.send(message)


async def serve():
    async with websockets.serve(echo, None, 8081):
        await asyncio.Future()


async def call(host, holds):
    while not os.path.exists("end"):
        async with websockets.connect("ws://web.test/ws", host=host, port=80, open_timeout=60) as socket:
            while True:
                await socket.send("echo")
                print(await socket.recv(), flush=True)
                await asyncio.sleep(0.1)
                if not holds or os.path.exists("end"):
                    break


asyncio.run(call(sys.argv[1], sys.argv[2:]) if sys.argv[1:] else serve())
