#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The targets of the HTTP tests: answers right, wrong, slowly, piecemeal or not at all.

    http-server.py FOLDER     FOLDER holds good.pem, expired.pem, foreign.pem, other.pem (key and chain)

Prints one line `NAME PORT …` and serves until standard input closes.
"""

import asyncio
import base64
import gzip
import os
import re
import ssl
import sys
import urllib.parse
import warnings
import zlib

ASKED = set()
TOKENS = []  # in the order of issue; the first is "t1"


def head(status, reason, *fields):
    return "\r\n".join([f"HTTP/1.1 {status} {reason}", *fields, "", ""]).encode("latin-1")


def full(body, status=200, reason="OK", *fields):
    return head(status, reason, f"Content-Length: {len(body)}", *fields) + body


async def dribble(writer, piece, pause):
    while True:
        writer.write(piece)
        await writer.drain()
        await asyncio.sleep(pause)


async def answer(path, fields, writer):
    words = path.strip("/").split("/", 1)
    verb, rest = words[0], words[1] if len(words) > 1 else ""
    if verb == "ok":
        writer.write(full(b"hello world"))
    elif verb == "new-session":
        writer.write(full(b"", 409 if writer.get_extra_info("ssl_object").session_reused else 200))
    elif verb == "status":
        status, _, reason = rest.partition("/")
        writer.write(full(b"", status, reason.replace("_", " ").replace("ESC", "\x1b[31m")))
    elif verb == "redirect":
        n = int(rest)
        writer.write(full(b"there") if n == 0 else full(b"", 302, "Found", f"Location: /redirect/{n - 1}"))
    elif verb == "to":
        writer.write(full(b"", 307, "Temporary Redirect", f"location:  {rest}"))
    elif verb == "moved":  # the path and the query are kept, before the suffix in X-Append
        location = f"http://four.test:{writer.get_extra_info('sockname')[1]}{path}{fields.get('x-append', '')}"
        is_there = fields["host"].startswith("four.test")
        writer.write(full(b"") if is_there else full(b"", 301, "Moved", f"Location: {location}"))
    elif verb == "early":
        writer.write(head(103, "Early Hints", "Link: </x>") + full(b"hello"))
    elif verb == "chunked":
        writer.write(head(200, "OK", "Transfer-Encoding: chunked"))
        for piece in (b"aaNE", b"ENEE", b"D", b"LE", b"zz"):
            writer.write(b"%x\r\n%s\r\n" % (len(piece), piece))
            await writer.drain()
            await asyncio.sleep(0.01)
        writer.write(b"0\r\nTrailer: x\r\n\r\n")
    elif verb == "at":
        writer.write(head(200, "OK") + b"x" * int(rest) + b"NEEDLE" + b"x" * 4096)
    elif verb == "endless":
        writer.write(head(200, "OK") + b"NEEDLE" * (rest == "needle"))
        await dribble(writer, b"x" * 65536, 0)
    elif verb == "slow":
        writer.write(head(200, "OK"))
        await dribble(writer, b"x", 0.02)
    elif verb == "late":
        writer.write(head(200, "OK", "Content-Length: 4"))
        await asyncio.sleep(0.6)
        writer.write(b"late")
    elif verb == "mute":
        await asyncio.sleep(3600)
    elif verb == "cut":
        writer.write(head(200, "OK", "Content-Length: 100") + b"only this")
    elif verb == "cut-chunk":
        writer.write(head(200, "OK", "Transfer-Encoding: chunked") + b"%x\r\n%s\r\n" % (int(rest), b"x" * int(rest)))
    elif verb == "headers":
        writer.write(b"HTTP/1.1 200 OK\r\n")
        await dribble(writer, b"X-Filler: " + b"y" * 8000 + b"\r\n", 0)
    elif verb == "close":
        pass
    elif verb == "noise":
        writer.write(b"220 not what you think\r\n")
    elif verb == "agent":
        writer.write(full(b"") if re.match(r"quptime/\d", fields.get("user-agent", "")) else full(b"", 400, "Bad"))
    elif verb in ("raw", "open"):  # the path is the response; "open" then keeps the connection
        writer.write(urllib.parse.unquote_to_bytes(rest))
        await asyncio.sleep(3600 * (verb == "open"))
    elif verb == "zipped":
        body = b"hello"
        for coding in rest.split(","):
            body = {"gzip": gzip.compress, "deflate": zlib.compress}.get(coding, bytes)(body)
        writer.write(full(body, 200, "OK", f"Content-Encoding: {rest}"))
    elif verb == "odd":  # the first request takes 0.4 s; the second is answered "at-once" or "never"
        if rest not in ASKED:
            ASKED.add(rest)
            await asyncio.sleep(0.4)
        elif rest == "never":
            await asyncio.sleep(3600)
        writer.write(full(b"hello", 200, "OK", "Content-Encoding: UTF-8"))
    elif verb == "members":
        writer.write(full(gzip.compress(b"hel") + gzip.compress(b"lo"), 200, "OK", "Content-Encoding: gzip"))
    elif verb == "error":  # a 503 with a body of this kind
        text, zipped = "Content-Type: text/plain", "Content-Encoding: gzip"
        if rest == "gzip":
            writer.write(full(gzip.compress(b"no\ndatabase" + b" " * 10_000_000), 503, "Busy", text, zipped))
        elif rest == "hollow":
            writer.write(head(503, "Busy", text, "Content-Encoding: deflate") + b"\x78\x01")
            await dribble(writer, b"\0\0\0\xff\xff" * 20000, 0)
        else:
            writer.write(head(503, "Busy", text) + b"x" * 300)
            await dribble(writer, b"x" * (65536 if rest == "endless" else 1), 0.05)
    elif verb == "hollow":  # empty blocks of deflate
        writer.write(head(200, "OK", "Content-Encoding: deflate") + b"\x78\x01")
        await dribble(writer, b"\0\0\0\xff\xff" * 20000, 0)
    elif verb == "line":
        writer.write(head(200, "OK", "X-Filler: " + "y" * 110_000))
    elif verb == "loop":
        writer.write(full(b"", 302, "Found", f"Location: /loop/?from={len(rest)}"))
    elif verb == "set":  # NAME=VALUE/LOCATION
        cookie, _, location = rest.partition("/")
        writer.write(full(b"", 302, "Found", f"Set-Cookie: {cookie}; Path=/", f"Location: {location}"))
    elif "/raw/" in path:  # as a proxy
        writer.write(urllib.parse.unquote_to_bytes(path.partition("/raw/")[2]))
    elif path.endswith("/cache"):  # also as a proxy
        writer.write(full(f"<{fields.get('cache-control', '')}>".encode()))
    elif path.endswith(":1"):  # as a proxy, for CONNECT
        writer.write(full(b"", 403, "No Tunnel"))
    elif verb == "cookies":
        writer.write(full(f"<{fields.get('cookie', '')}>".encode()))
    elif verb == "auth":
        right = "Basic " + base64.b64encode("us er:p@ss".encode()).decode()
        given = fields.get("authorization", "")
        writer.write(full(b"") if given == right else full(b"", 401, "Unauthorized"))
    elif verb == "token":  # /token/LIFETIME/DELAY
        lifetime, delay = rest.split("/")
        await asyncio.sleep(float(delay))
        TOKENS.append(f"t{len(TOKENS) + 1}")
        writer.write(full(f'{{"access_token": "{TOKENS[-1]}", "token_type": "BearerToken", '
                          f'"expires_in": {lifetime}}}'.encode()))
    elif verb == "basic-token":  # a rejected login uses up a number, so that tests can count it
        TOKENS.append(f"t{len(TOKENS) + 1}")
        given = fields.get("authorization", "none")
        if given == "Basic " + base64.b64encode(b"app:a%2Bb%3Ac%20d").decode():
            writer.write(full(f'{{"access_token": "{TOKENS[-1]}"}}'.encode(), 201, "Created"))
        else:
            writer.write(full(f'{{"error": "invalid_client", "error_description": "{given}"}}'.encode(), 401, ""))
    elif verb == "last-token":  # /last-token/LIFETIME fails from the second request on
        TOKENS.append(f"t{len(TOKENS) + 1}")
        writer.write(full(f'{{"access_token": "t1", "expires_in": {rest}}}'.encode(), 503 if TOKENS[1:] else 200, ""))
    elif verb == "second-token":  # /second-token/STATUS fails only the first request
        TOKENS.append(f"t{len(TOKENS) + 1}")
        writer.write(full(b'{"access_token": "t2"}', 200 if TOKENS[1:] else rest, ""))
    elif verb == "no-tokens":
        TOKENS.clear()
        writer.write(full(b""))
    elif verb == "bearer":  # /bearer/TOKEN accepts only that one
        writer.write(full(b"", 200 if fields.get("authorization") == f"Bearer {rest}" else 401, ""))
    elif verb == "n-tokens":
        writer.write(full(b"", 200 if len(TOKENS) == int(rest) else 409, str(len(TOKENS))))
    elif verb == "noauth":
        writer.write(full(b"", 400 if "authorization" in fields else 200, "", "Content-Type: text/plain"))
    else:
        writer.write(full(b"", 404, "Not Found"))


async def copy(reader, writer):
    while piece := await reader.read(65536):
        writer.write(piece)
    writer.close()


async def socks(reader, writer):
    """RFC 1928, with the login u:p. Every name is 127.0.0.1."""
    try:
        methods = await reader.readexactly((await reader.readexactly(2))[1])
        writer.write(b"\5\2" if 2 in methods else b"\5\xff")
        login = await reader.read(600)
        writer.write(b"\1\0" if login == b"\1\1u\1p" else b"\1\1")
        request = await reader.read(600)
        try:
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", int.from_bytes(request[-2:], "big"))
        except OSError:
            if b"ssh.test" in request:  # as "ssh -D" does it
                return None
            return writer.write(b"\5\5\0\1" + bytes(6))
        writer.write(b"\5\0\0\1" + bytes(6))
        await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))
    except (OSError, asyncio.IncompleteReadError):
        pass
    finally:
        writer.close()


async def serve(reader, writer):
    try:
        lines = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
        fields = dict((k.lower(), v.strip()) for k, _, v in (line.partition(":") for line in lines[1:] if line))
        await answer(lines[0].split(" ")[1], fields, writer)
        await writer.drain()
    except (OSError, asyncio.IncompleteReadError):
        pass
    finally:
        writer.close()


def context(path):
    result = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    result.load_cert_chain(path)
    return result


def old_context(path):
    result = context(path)
    result.minimum_version = ssl.TLSVersion.TLSv1
    result.maximum_version = ssl.TLSVersion.TLSv1_1
    result.set_ciphers("ALL:@SECLEVEL=0")
    return result


def cbc_context(path):
    result = context(path)
    result.maximum_version = ssl.TLSVersion.TLSv1_2
    result.set_ciphers("ECDHE-ECDSA-AES256-SHA384:ECDHE-RSA-AES256-SHA384")
    return result


async def main(folder):
    async def listen(name, host, tls=None, handler=serve):
        server = await asyncio.start_server(handler, host, 0, ssl=tls)
        return f"{name} {server.sockets[0].getsockname()[1]}"

    print(
        await listen("http", "127.0.0.1"),
        await listen("http6", "::1"),
        await listen("socks", "127.0.0.1", handler=socks),
        await listen("cbc", "127.0.0.1", cbc_context(f"{folder}/good.pem")),
        *[await listen(name, "127.0.0.1", context(f"{folder}/{name}.pem"))
          for name in ("good", "expired", "foreign", "other")],
        await listen("old", "127.0.0.1", old_context(f"{folder}/good.pem")),
        flush=True,
    )
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)


    os._exit(0)  # what still hangs in an answer goes down with the process


warnings.simplefilter("ignore", DeprecationWarning)  # the old protocols are meant to be old
asyncio.run(main(sys.argv[1]))
