# SPDX-License-Identifier: LGPL-2.1-or-later
"""Firefox without a screen, driven through Marionette. It replaces the methods of Browser that a journey needs."""

import base64
import json
import pathlib
import socket
import subprocess

import harness
from browser import Browser

# With the port 0, Firefox chooses one, and writes it into the profile.
PREFERENCES = {"marionette.port": 0, "network.proxy.type": 0, "ui.prefersReducedMotion": 1}
# https://www.w3.org/TR/webdriver2/#keyboard-actions
KEYS = {"Backspace": "\ue003", "Tab": "\ue004", "Enter": "\ue006", "Escape": "\ue00c", "PageUp": "\ue00e",
        "Home": "\ue011", "ArrowLeft": "\ue012", "ArrowRight": "\ue014", "ArrowDown": "\ue015"}
START_SECONDS = 60


class Firefox(Browser):
    """Put it before a page among the bases of a class. `exceptions` and `received` stay empty."""

    def launch(self, namespace):
        harness.need("firefox-esr")
        profile = pathlib.Path(self.profile.name)
        (profile / "user.js").write_text("".join(f'user_pref("{name}", {value});\n'
                                                 for name, value in PREFERENCES.items()))
        with harness.in_namespace(namespace):
            self.process = subprocess.Popen(
                ["env", f"HOME={profile}", "firefox-esr", "--headless", "--marionette", "--profile", profile],
                stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True,
                preexec_fn=harness.die_with_parent)
            announced = profile / "MarionetteActivePort"
            port = harness.wait_for("Firefox", lambda: announced.exists() and announced.read_text(), START_SECONDS)
            self.socket = socket.create_connection(("127.0.0.1", int(port)), harness.HANG_SECONDS)
        self.reader = self.socket.makefile("rb")
        self.read_message()  # the greeting
        self.send("WebDriver:NewSession", acceptInsecureCerts=True,
                  timeouts={"script": int(harness.HANG_SECONDS * 1000)})

    def read_message(self):
        """Each is LENGTH:JSON."""
        length = b""
        while (byte := self.reader.read(1)) != b":":
            if not byte:
                raise EOFError("Firefox has ended")
            length += byte
        return json.loads(self.reader.read(int(length)))

    def send(self, method, **params):
        self.last_id += 1
        request = json.dumps([0, self.last_id, method, params]).encode()
        self.socket.sendall(b"%d:%s" % (len(request), request))
        _, _, error, result = self.read_message()
        if error:
            raise harness.Failure(f"{method}: {error['message']}")
        return result

    def open(self, url):
        """Without the cookies of the previous page."""
        self.send("WebDriver:DeleteAllCookies")
        self.send("WebDriver:Navigate", url="about:blank")
        self.send("WebDriver:Navigate", url=url)

    def evaluate(self, expression):
        return self.send("WebDriver:ExecuteScript", script=f"return ({expression})", args=[])["value"]

    def type(self, text):
        self.strike(text)

    def press(self, key):
        self.strike([KEYS.get(key, key)])

    def strike(self, keys):
        actions = [{"type": event, "value": key} for key in keys for event in ("keyDown", "keyUp")]
        self.send("WebDriver:PerformActions", actions=[{"type": "key", "id": "keyboard", "actions": actions}])

    def set_file(self, expression, path):
        [picker] = self.evaluate(expression).values()
        self.send("WebDriver:ElementSendKeys", id=picker, text=str(path))

    def resize(self, width, height):
        self.send("WebDriver:SetWindowRect", width=width, height=height)

    def screenshot(self, path):
        pathlib.Path(path).write_bytes(base64.b64decode(self.send("WebDriver:TakeScreenshot", full=False)["value"]))
