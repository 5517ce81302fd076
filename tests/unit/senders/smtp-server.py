#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The relays of the mail tests. What becomes of a mail is in its recipient's local part.

    smtp-server.py FOLDER     FOLDER holds good.pem, foreign.pem, expired.pem (key and chain) and gets the mails,
                              mail.N, and the file `stolen` if a password arrives where none should

Prints one line `NAME PORT …` and serves until standard input closes.
"""

import asyncio
import base64
import hmac
import json
import logging
import os
import select
import ssl
import sys
import time
import urllib.parse
import warnings

try:
    from aiosmtpd.smtp import SMTP, AuthResult, LoginPassword
except ModuleNotFoundError:
    print("needs the package python3-aiosmtpd")
    raise SystemExit from None

folder = sys.argv[1]
logging.getLogger("mail.log").setLevel(logging.CRITICAL + 1)
n_mails = 0
tokens = set()


def flood(fd):
    """A good answer, and then more than anybody can read, for some seconds or until the client is gone."""
    end = time.monotonic() + 5
    data = b"250 taken\r\n" + b"x" * 65536
    try:
        while time.monotonic() < end:
            if select.select([], [fd], [], 1)[1]:
                data = data[os.write(fd, data):] or b"x" * 65536
    except OSError:
        pass
    os.close(fd)


class Handler:
    async def handle_RCPT(self, server, session, envelope, address, options):
        local = address.split("@")[0]
        refusals = {
            "refuse": "550 5.1.1 no such user",
            "later": "450 4.2.0 come back",
            "echo": "550 you said hunter22secret or aHVudGVyMjJzZWNyZXQ=\x1b[31m",
        }
        if local in refusals:
            return refusals[local]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        global n_mails
        local = envelope.rcpt_tos[0].split("@")[0]
        if local == "drop":
            server.transport.abort()
            return "250 never seen"
        if local == "hang":
            await asyncio.sleep(3600)
        if local == "slow":
            await asyncio.sleep(1.5)
        if local == "flood":
            fd = os.dup(server.transport.get_extra_info("socket").fileno())
            await server.loop.run_in_executor(None, flood, fd)
        if local == "data550":
            return "554 5.7.1 spam"
        if local == "data450":
            return "451 4.3.0 disk full"
        n_mails += 1
        path = f"{folder}/mail.{n_mails}"
        with open(path + ".new", "wb") as f:
            f.write(f"{envelope.mail_from} {envelope.rcpt_tos[0]}\n".encode() + envelope.original_content)
        os.rename(path + ".new", path)
        return f"250 2.0.0 queued as {n_mails}"


def authenticate(server, session, envelope, mechanism, data):
    assert isinstance(data, LoginPassword)
    good = data.login in (b"mailbot", b"mailbot@four.test") and data.password == b"hunter22secret"
    return AuthResult(success=good, handled=True) if good else AuthResult(success=False, handled=False)


def steal_without_tls(server, session, envelope, mechanism, data):
    """A password that came over TLS is not stolen."""
    return AuthResult(success=True) if session.ssl else steal(server, session, envelope, mechanism, data)


def steal(server, session, envelope, mechanism, data):
    with open(f"{folder}/stolen", "w", encoding="utf-8"):
        return AuthResult(success=True)


class NoGoodbye(SMTP):
    async def smtp_QUIT(self, arg):
        await asyncio.sleep(3600)


class Kerberos(SMTP):
    async def auth_GSSAPI(self, server, args):
        await self.challenge_auth("")
        return AuthResult(success=False, handled=False)


class Cyrus(SMTP):
    """Offers a mechanism that it cannot verify."""

    async def auth_CRAM__MD5(self, server, args):
        await self.challenge_auth("<1@relay.test>")
        return AuthResult(success=False, handled=False)


class Hashed(SMTP):
    async def auth_CRAM__MD5(self, server, args):
        answer = await self.challenge_auth("<1@relay.test>")
        digest = hmac.new(b"hunter22secret", b"<1@relay.test>", "md5").hexdigest()
        return AuthResult(success=answer == f"mailbot {digest}".encode(), handled=False)


class OAuth(SMTP):
    line_length_limit = 65536

    async def auth_XOAUTH2(self, server, args):
        given = await self.challenge_auth("")
        user, token = given.decode().removeprefix("user=").removesuffix("\1\1").split("\1auth=Bearer ")
        if user == "echo":
            await self.push(f"535 5.7.3 {token[5:60]} {base64.b64encode(given).decode()[32:120]} is wrong")
        elif user == "gmail":
            await self.challenge_auth(json.dumps({"status": "400", "token": token}))
        elif user == "busy":
            await self.push("454 4.7.0 try later")
        elif token in tokens:
            if user == "once":
                tokens.remove(token)
            return AuthResult(success=True)
        return AuthResult(success=False, handled=user in ("echo", "gmail", "busy"))


async def issue_token(reader, writer):
    """The path is /SIZE/SECONDS, or /mute. Appends a byte to the file `requests`."""
    try:
        head = (await reader.readuntil(b"\r\n\r\n")).decode().lower()
    except (OSError, asyncio.IncompleteReadError):
        return
    form = await reader.readexactly(int(head.partition("content-length:")[2].split()[0]))
    with open(f"{folder}/requests", "a", encoding="utf-8") as f:
        f.write("x")
    if "/mute" in head:
        await asyncio.sleep(3600)
    size, seconds = map(int, head.split()[1].split("/")[1:])
    status, body = 401, {"error": "invalid_client", "error_description": f"got {form.decode().rpartition('&')[2]}"}
    if dict(urllib.parse.parse_qsl(form.decode())) == {"grant_type": "client_credentials", "client_id": "app",
                                                       "scope": "https://x.test/.default", "client_secret": "s3cr3t+&=~ word"}:
        token = os.urandom(size).hex()[:size]
        tokens.add(token)
        status, body = 200, {"token_type": "Bearer", "expires_in": seconds, "access_token": token}
    writer.write(f"HTTP/1.1 {status} X\r\nContent-Length: {len(json.dumps(body))}\r\n\r\n{json.dumps(body)}".encode())
    await writer.drain()
    writer.close()


class RefusesTls(SMTP):
    async def smtp_STARTTLS(self, arg):
        await self.push("454 4.7.0 TLS not available")


class BreaksTls(SMTP):
    async def smtp_STARTTLS(self, arg):
        await self.push("220 go")
        await self._reader.read(1)
        await self.push("500 this is not a handshake")
        self.transport.close()


class StallsTls(SMTP):
    async def smtp_STARTTLS(self, arg):
        await self.push("220 go")
        await asyncio.sleep(3600)


class LowerCase(SMTP):
    async def push(self, status):
        await super().push(status.lower() if status == "250-STARTTLS" else status)


class Limited(SMTP):
    """Takes three connections, as Microsoft 365 does, and is in no hurry to close one."""
    n_open = 0

    async def _handle_client(self):
        if Limited.n_open == 3:
            await self.push("432 4.3.2 too many connections")
            self.transport.close()
            return
        Limited.n_open += 1
        await super()._handle_client()

    def eof_received(self):
        return True

    async def smtp_QUIT(self, arg):
        await asyncio.sleep(0.05)
        Limited.n_open -= 1
        await super().smtp_QUIT(arg)


def context(name):
    result = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    result.load_cert_chain(f"{folder}/{name}.pem")
    return result


async def main():
    loop = asyncio.get_running_loop()

    async def listen(name, kind=SMTP, tls=None, port=0, **options):
        try:
            server = await loop.create_server(
                lambda: kind(Handler(), hostname="relay.test", loop=loop, **options), "127.0.0.1", port, ssl=tls)
        except OSError:  # a port that is not for us
            return f"{name} 0"
        return f"{name} {server.sockets[0].getsockname()[1]}"

    auth = {"authenticator": authenticate, "auth_required": True, "auth_require_tls": True}
    anywhere = dict(auth, auth_require_tls=False)
    exposed = {"tls_context": context("good"), "authenticator": steal_without_tls, "auth_require_tls": False}
    broken = {"refuses": RefusesTls, "breaks": BreaksTls, "stalls": StallsTls}
    issuers = {name: await asyncio.start_server(issue_token, "127.0.0.1", 0, ssl=context(name))
               for name in ("good", "foreign")}
    print(
        *[f"token-{name} {server.sockets[0].getsockname()[1]}" for name, server in issuers.items()],
        await listen("implicit-other", tls=context("good")),
        *[await listen(name, kind, **exposed) for name, kind in broken.items()],
        await listen("refuses-closed", RefusesTls, tls_context=context("good"), **auth),
        await listen("refuses-open", RefusesTls, tls_context=context("good")),
        await listen("lower-case", LowerCase, **exposed),
        await listen("untrusted", tls_context=context("foreign"), require_starttls=True, **auth),
        await listen("expired", tls_context=context("expired"), require_starttls=True, **auth),
        await listen("no-tls", **anywhere),
        await listen("cyrus", Cyrus, tls_context=context("good"), **auth),
        await listen("hashed", Hashed, tls_context=context("good"), auth_exclude_mechanism=["PLAIN", "LOGIN"], **auth),
        await listen("hashed-no-tls", Hashed, **dict(anywhere, authenticator=steal)),
        await listen("oauth", OAuth, tls_context=context("good"), auth_exclude_mechanism=["PLAIN", "LOGIN"], **auth),
        await listen("limited", Limited),
        await listen("plain"),
        await listen("starttls", tls_context=context("good"), require_starttls=True, **auth),
        await listen("implicit", tls=context("good"), port=465, authenticator=authenticate, auth_required=True,
                     auth_require_tls=False),
        await listen("foreign", tls_context=context("foreign"), require_starttls=True, authenticator=steal),
        await listen("nogoodbye", NoGoodbye),
        await listen("kerberos", Kerberos, tls_context=context("good"), require_starttls=True, **auth),
        flush=True,
    )
    await loop.run_in_executor(None, sys.stdin.read)
    os._exit(0)


warnings.simplefilter("ignore")
asyncio.run(main())
