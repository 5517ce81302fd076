# SPDX-License-Identifier: LGPL-2.1-or-later
"""The page in real Cockpit on a booted node, as a user operates it. The browser is in that node's network."""

import json
import secrets

from browser import Browser, Navigated
from harness import Failure, wait_for
from page import Page

URL = "http://localhost:9090"
PASSWORD = secrets.token_hex(12)
PATIENCE_SECONDS = 60
TAB_STOPS_MAX = 200

# Each script sees the frame of the page, and as "scope" the open dialog or else all of the page.
IN_SHELL = """
    const frame = top.document.querySelector('iframe[name$="/quptime"]');
    const window = frame.contentWindow, document = window.document;"""
# When the headline changes, Cockpit sets the address that it knows (src/cockpit/signal.js). It learns a new one only
# from "hashchange", which comes later, and so it can undo a link. This gives it that event at once.
KEEP_ADDRESS = """
    window.navigation.oncurrententrychange = ({ navigationType }) =>
        navigationType == "push" && window.dispatchEvent(new Event("hashchange"));"""
# A script first lets the page load the form or the view that the previous step has asked for.
PRELUDE = """
    while (document.querySelector("html.loading"))
        await new Promise(resolve => setTimeout(resolve, 10));
    const scope = document.querySelector("dialog[open]") ?? document.body;
    const field = name => scope.querySelector(`label[for=field-${name}]`)?.parentElement;
    const input = name => scope.querySelector(`[name=${name}]`);
    const chips = name => [...field(name).querySelectorAll(".chip")];
    const property = value => typeof value == "boolean" ? "checked" : "value";
    const typed = (name, value) => value.join?.(input(name).rows ? "\\n" : ", ") ?? value.credential ?? value;
"""
FIND_TARGET = """
    const target = [...scope.querySelectorAll("a, button:not([aria-busy]), label, summary")].find(element =>
        element.innerText == label && (!row || element.closest(".item")?.querySelector("b").innerText == row));
    target.scrollIntoView({ block: "center" });
    const [box] = target.getClientRects();
    if (!target.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)))
        return false;"""


def start_cockpit(node):
    """By the commands of the manual, which make ann an operator."""
    examples = node.sh("ls -d /usr/local/share/doc/quptime || echo /usr/share/doc/quptime")
    with Page("docs/cockpit.md") as manual:
        for block in manual.take("Install") + manual.take("Give a colleague a role"):
            node.run("sh", "-ec", block.text.replace("/usr/share/doc/quptime", examples), input=f"{PASSWORD}\n" * 2)
        manual.take("Reach Cockpit from a phone")  # phone.py runs it
    node.sh("useradd -ms /bin/bash -G sudo admin1 && useradd -ms /bin/bash reader1 && chpasswd",
            input=f"admin1:{PASSWORD}\nreader1:{PASSWORD}\n")
    # Loading Cockpit's own pages in the background would cost more than the tests.
    node.sh("cat >/etc/cockpit/systemd.override.json", input='{"preload": []}')
    node.sh("systemctl daemon-reload && systemctl restart cockpit.socket")
    assert node.show("Listen", "cockpit.socket") == "127.0.0.1:9090 (Stream)"


class CockpitPage(Browser):
    prelude = IN_SHELL + KEEP_ADDRESS + PRELUDE

    def __init__(self, node):
        super().__init__(f"/proc/{node.bed.testbed('leader', node.name).stdout.strip()}/ns/net")
        self.user = None

    def log_in(self, user, link=f"{URL}/quptime", size=(1280, 800)):
        self.open(link)
        self.resize(*size)
        wait_for("login", lambda: self.evaluate("document.activeElement.id == 'login-user-input'"), PATIENCE_SECONDS)
        self.evaluate(f"""
            localStorage.setItem("superuser:{user}", "none");
            document.getElementById("login-user-input").value = "{user}";
            document.getElementById("login-password-input").value = "{PASSWORD}";
            document.getElementById("login-button").click();""")
        self.until("return document.querySelector('h1').checkVisibility()")
        self.user = user

    def turn_on_administrative_access(self):
        """In Cockpit's own dialog."""
        click = """
            [...top.document.querySelectorAll("button:enabled")].find(each => each.innerText.trim() == label).click();
            return true;"""
        self.until(click, label="Limited access")
        self.until("top.document.querySelector('[type=password]').focus(); return true")
        self.type(PASSWORD)
        self.until(click, label="Authenticate")

    def run(self, script, **variables):
        function = f"async ({{{', '.join(variables)}}}) => {{{self.prelude}{script}}}"
        return self.evaluate(f"({function})({json.dumps(variables)})")

    def until(self, script, **variables):
        return self.wait_for(str(variables or script), lambda: self.run(script, **variables))

    def wait_for(self, what, condition):
        try:
            return wait_for(what, condition, PATIENCE_SECONDS)
        except Failure as failure:
            raise Failure(f"{failure}\nThe page says:\n{self.text()}\n{self.exceptions}") from None

    def text(self, selector="body"):
        return self.run("return document.querySelector(selector).innerText", selector=selector)

    def sees(self, text, selector="body"):
        self.until("return document.querySelector(selector).innerText.includes(text)", text=text, selector=selector)

    def sees_card(self, title):
        """By its label, because a card does not repeat the headline."""
        self.until("return [...document.querySelectorAll('.incident')].some(card => card.ariaLabel.includes(title))",
                   title=title)

    def go(self, path):
        """If the headline changes at that moment, Cockpit sets the old address again (src/cockpit/signal.js)."""
        before = self.run("scope.close?.(); return window.location.hash")
        self.until("""
            if (window.location.hash != before || before == hash)
                return !!document.querySelector("main h2, main .card");
            await new Promise(done => { window.onhashchange = done; window.location.hash = hash; });
            return false;""", before=before, hash=f"#/{path}")

    def click(self, label, row=""):
        """Fails if the element is covered or outside the screen. row: the name in bold beside it."""
        def attempt():
            if not self.run(FIND_TARGET + "return true;", label=label, row=row):
                return False
            try:
                return self.run(FIND_TARGET + "target.focus(); target.click(); return true;", label=label, row=row)
            except Navigated:  # by this click, because the target was there just now
                return True

        self.wait_for(str({"label": label, "row": row}), attempt)

    def follow(self, link):
        """As from a mail, in a browser that is logged in."""
        self.evaluate("window.isOld = true")
        self.send("Page.navigate", url=link)
        self.send("Page.reload")  # if only the fragment differs, the old page stays
        self.until("return !top.isOld && document.querySelector('h1').checkVisibility()")

    def position_of(self, selector):
        return self.until("""
            const [box, outer] = [document.querySelector(selector), frame].map(each => each.getBoundingClientRect());
            return [outer.x + box.x + box.width / 2, outer.y + box.y + box.height / 2];""", selector=selector)

    def tab_to(self, find, **variables):
        """Presses Tab until the element that the expression finds has the focus."""
        self.until(f"""
            if (!document.hasFocus())
                document.querySelector("nav a, main").focus();
            return !!({find});""", **variables)
        for _ in range(TAB_STOPS_MAX):
            if self.run(f"return document.hasFocus() && document.activeElement == ({find})", **variables):
                return
            self.press("Tab")
        raise Failure(f"Tab does not reach {variables}")

    def activate(self, label, row=""):
        """Like click(), but with the keyboard. It also takes the label of a box."""
        self.tab_to("""[...scope.querySelectorAll("a, button:not([aria-busy]), summary, input")].find(element =>
            (element.ariaLabel ?? element.closest("label")?.dataset.key ?? element.innerText) == label &&
            (!row || element.closest(".item")?.querySelector("b").innerText == row))""", label=label, row=row)
        kind = self.run("return document.activeElement.matches('input') && document.activeElement.type")
        if kind != "text":
            self.press(" " if kind == "checkbox" else "Enter")
            self.until("return true")  # the next key is for the form that this may load

    def type_into(self, name, value):
        """With the keyboard. For a choice, the value is its title."""
        self.tab_to("input(name)", name=name)
        if isinstance(value, bool):
            if self.run("return input(name).checked", name=name) != value:
                self.press(" ")
        elif titles := self.run("return [...input(name).options ?? []].map(option => option.text)", name=name):
            for key in ["Home"] + ["ArrowDown"] * titles.index(value):
                self.press(key)
        else:
            self.run("input(name).select()", name=name)  # which Tab does only for one line
            self.press("Backspace")
            self.type(value)

    def fill(self, **values):
        self.until("""
            const untick = values.suppress_alert_ids ?? []; // the form has one list of alerts
            delete values.suppress_alert_ids;
            const set = (element, value) => {
                element[property(value)] = value;
                for (const event of ["input", "change"])
                    element.dispatchEvent(new Event(event, { bubbles: true }));
            };
            if (!Object.keys(values).every(field) || scope.querySelector(".names[aria-busy]"))
                return false;
            // First, because no_default_alerts clears these boxes, and a click would then tick them.
            untick.forEach(name => chips("alert_ids").find(chip => chip.dataset.key == name).click());
            for (const [name, value] of Object.entries(values)) {
                if (value.credential)
                    set(field(name).querySelector("select"), "credential");
                if (input(name))
                    set(input(name), typed(name, value));
                field(name).querySelectorAll("[type=search]").forEach(search => set(search, value[0]));
                chips(name).filter(chip => value.includes(chip.dataset.key) && !chip.control.checked)
                    .forEach(chip => chip.click());
            }
            return true;""", values=values)

    def differences(self, values):
        """The names of the fields that show another value."""
        return self.run("""
            const ticked = name => chips(name).filter(chip => chip.control.checked).map(chip => chip.dataset.key);
            const shows = (name, value) => {
                if (name == "suppress_alert_ids")
                    return !value.some(alert => ticked("alert_ids").includes(alert));
                if (name == "schedule" && input("zone"))
                    return `${input(name).value} ${input("zone").value}` == value;
                return input(name) ? input(name)[property(value)] == typed(name, value) : ticked(name).join() == value;
            };
            return Object.keys(values).filter(name => !shows(name, values[name]));""", values=values)

    def value(self, name):
        return self.run("return input(name).value", name=name)

    def choose_kind(self, kind):
        self.until("return input('type').isOld = true")
        self.fill(type=kind)
        self.until("return !input('type').isOld")

    def list_fields(self, noun, kind):
        rows = self.call("ListFields", noun, kind)[0]
        return [{key: variant["v"] for key, variant in row.items()} for row in rows]

    def call(self, method, *args):
        """With the rights of the user. Returns the results, or the name of the error."""
        return self.run("""
            window.testClient ??= window.cockpit.dbus("org.quptime1", { bus: "system" });
            return window.testClient.call("/org/quptime1", "org.quptime1.Manager", method, args)
                .catch(error => error.name);""", method=method, args=args)

    def submit(self, verb, **values):
        self.until("return scope.open")
        self.fill(**values)
        self.click(verb)
        self.until("return !scope.open")

    def save_despite_warnings(self, verb, **values):
        self.fill(**values)
        while verb != "closed":
            self.click(verb)
            verb = self.until("""
                const labels = [...scope.querySelectorAll("button:not([aria-busy])")].map(button => button.innerText);
                const next = labels.find(label => /^(Add|Save) (anyway|without a test)$|^Close$/.test(label));
                return scope.open ? next : "closed";""")

    def buttons(self):
        return self.run("return [...scope.querySelectorAll('main button:not(.chip)')].map(button => button.innerText)")

    def has_green(self, headline=""):
        """At a moment at which the headline has that text. The page may draw a newer reading between two calls."""
        return self.until(r"""
            const isGreen = color => {
                const [red, green, blue] = color.match(/\d+/g).map(Number);
                return green > Math.max(red, blue) + 20;
            };
            const styles = [...document.querySelectorAll("header *, main *")].map(one => window.getComputedStyle(one));
            return (document.querySelector("h1")?.innerText ?? "").includes(headline) &&
                { found: styles.some(style => isGreen(style.color) || isGreen(style.backgroundColor)) };""",
                          headline=headline)["found"]
