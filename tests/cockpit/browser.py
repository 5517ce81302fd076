# SPDX-License-Identifier: LGPL-2.1-or-later
"""Chromium without a screen, driven through the DevTools protocol on a pipe."""

import base64
import json
import os
import pathlib
import signal
import socket
import subprocess
import tempfile

import harness

# Chromium reads descriptor 3, and writes to 4. It treats nas.test as another host, although that is loopback.
COMMAND = """exec chromium-headless-shell --no-sandbox --disable-gpu --disable-dev-shm-usage --no-proxy-server \
    --host-resolver-rules='MAP nas.test 127.0.0.1' \
    --hide-scrollbars --force-prefers-reduced-motion --remote-debugging-pipe --user-data-dir="$0" 3<&0 4<&0"""
NAVIGATION_ERRORS = ("Inspected target navigated or closed", "Execution context was destroyed.")
KEY_CODES = {"Backspace": 8, "Tab": 9, "Enter": 13, "Escape": 27, " ": 32, "ArrowDown": 40, "Home": 36,
             "ArrowLeft": 37, "ArrowRight": 39, "PageUp": 33}


class Navigated(harness.Failure):
    """The tab has left the document before the script there could answer."""


class Browser:
    def __init__(self, namespace):
        self.received = []  # all that came through a WebSocket
        self.exceptions = []
        self.last_id, self.session, self.context = 0, {}, None
        self.profile = tempfile.TemporaryDirectory(prefix="quptime-browser-", ignore_cleanup_errors=True)
        self.launch(namespace)

    def launch(self, namespace):
        self.socket, theirs = socket.socketpair()
        self.socket.settimeout(harness.HANG_SECONDS)
        with theirs, harness.in_namespace(namespace):
            self.process = subprocess.Popen(
                ["sh", "-c", COMMAND, self.profile.name],
                stdin=theirs, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        self.messages = self.read_messages()

    def open(self, url):
        """In a new tab without cookies, which replaces the previous one."""
        self.session = {}
        if self.context:
            self.send("Target.disposeBrowserContext", **self.context)
        self.context = self.send("Target.createBrowserContext")
        target = self.send("Target.createTarget", url=url, **self.context)
        self.session = self.send("Target.attachToTarget", flatten=True, **target)
        self.send("Runtime.enable")
        self.send("Network.enable")
        self.resize(1280, 800)

    def close(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.profile.cleanup()

    def read_messages(self):
        rest = b""
        while data := self.socket.recv(1 << 20):
            *whole, rest = (rest + data).split(b"\0")
            yield from map(json.loads, whole)

    def send(self, method, **params):
        self.last_id += 1
        request = {"id": self.last_id, "method": method, "params": params, **self.session}
        self.socket.sendall(json.dumps(request).encode() + b"\0")
        for message in self.messages:
            if message.get("method") == "Network.webSocketFrameReceived":
                self.received.append(message["params"]["response"]["payloadData"])
            elif message.get("method") == "Runtime.exceptionThrown":
                self.exceptions.append(json.dumps(message["params"]))
            elif message.get("id") == self.last_id:
                if "error" in message:
                    has_left = message["error"]["message"] in NAVIGATION_ERRORS
                    raise (Navigated if has_left else harness.Failure)(f"{method}: {message['error']}")
                return message["result"]
        raise EOFError("Chromium has ended")

    def evaluate(self, expression):
        answer = self.send("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in answer:
            raise harness.Failure(answer["exceptionDetails"]["text"])
        return answer["result"].get("value")

    def type(self, text):
        self.send("Input.insertText", text=text)

    def press(self, key):
        for event in ("keyDown", "keyUp"):
            self.send("Input.dispatchKeyEvent", type=event, key=key, windowsVirtualKeyCode=KEY_CODES[key],
                      text={"Enter": "\r", " ": " "}.get(key, ""))

    def press_mouse(self, x, y):
        self.send("Input.dispatchMouseEvent", type="mouseMoved", x=x, y=y)
        for event in ("mousePressed", "mouseReleased"):
            self.send("Input.dispatchMouseEvent", type=event, x=x, y=y, button="left", clickCount=1)

    def set_file(self, expression, path):
        """Chooses the file in the picker that the expression gives."""
        picker = self.send("Runtime.evaluate", expression=expression)["result"]["objectId"]
        self.send("DOM.setFileInputFiles", files=[str(path)], objectId=picker)

    def download(self, action):
        """The text of the file that the action makes the browser save."""
        with tempfile.TemporaryDirectory() as folder:
            self.send("Browser.setDownloadBehavior", behavior="allow", downloadPath=folder, **self.context)
            action()
            return harness.wait_for("a download", lambda: [
                path.read_text() for path in pathlib.Path(folder).iterdir() if path.suffix != ".crdownload"])[0]

    def resize(self, width, height):
        self.send("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=False)

    def set_theme(self, theme):
        self.send("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": theme}])

    def screenshot(self, path):
        pathlib.Path(path).write_bytes(base64.b64decode(self.send("Page.captureScreenshot")["data"]))
