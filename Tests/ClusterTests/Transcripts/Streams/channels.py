#!/usr/bin/python3
"""Opens a session of `v4.channel.k8s.io` through `kubectl proxy`, and prints each message with its channel.

usage: channels.py SOCKET PATH [CHANNEL=TEXT...], which are the messages to send first.
"""
import asyncio
import sys

import websockets


async def main(socket, path, *messages):
    async with websockets.unix_connect(socket, f"ws://localhost{path}", subprotocols=["v4.channel.k8s.io"]) as session:
        for channel, _, text in (message.partition("=") for message in messages):
            await session.send(bytes([int(channel)]) + text.encode())
        async for message in session:
            print(message[0], message[1:])


asyncio.run(main(*sys.argv[1:]))
