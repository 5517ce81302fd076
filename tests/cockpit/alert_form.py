# SPDX-License-Identifier: LGPL-2.1-or-later
"""The test before an alert is saved, and the list of problems. test_page.py runs this."""

import json

import bed
import harness

FAILED = "failed its last test"


def quctl(world, *args):
    return json.loads(world.node.quctl("--json=short", *args).stdout)


def saved(world, name):
    return next((row for row in quctl(world, "alert", "list") if row["name"] == name), None)


def count_tests(world):
    return len(world.smtp.subjects("TEST"))


def main_button(page):
    return page.until("return scope.querySelector('button.primary:not([aria-busy])').innerText")


def mistype_and_mend(world):
    """Begins on the tab Alerts. The alerts here apply to no check, because other cases leave outages behind."""
    page, n_tests = world.page, count_tests(world)
    page.click("Add alert")
    page.fill(name="relay", smtp_to="a@example.com", smtp_from="b@example.com", smtp_host=bed.WORLD, smtp_port="26",
              smtp_starttls=False, default=False)
    page.activate("Add")
    page.sees("connection refused", ".outcome")
    assert main_button(page) == "Add anyway" and not saved(world, "relay")
    page.save_despite_warnings("Add anyway")
    page.sees(f"Alert relay {FAILED}", "header")

    page.click("Edit", row="relay")
    page.save_despite_warnings("Save", smtp_port="25")
    page.sees("Saved relay. Its test was delivered.", "#messages")
    assert count_tests(world) == n_tests + 1 and not saved(world, "relay")["failed_test"]
    page.until("return !document.body.innerText.includes(text)", text=FAILED)

    page.click("Edit", row="relay")
    page.save_despite_warnings("Save", after="5m")
    assert count_tests(world) == n_tests + 1
    quctl(world, "alert", "remove", "relay")


def page_only_with_consent(world):
    page, service = world.page, harness.Webhook(bed.WORLD, 8090, world.hosts.world).start()
    page.send("Emulation.setTimezoneOverride", timezoneId="Europe/Berlin")
    page.follow("http://localhost:9090/quptime#/alerts")
    page.click("Add alert")
    page.choose_kind("pagerduty")
    page.fill(name="pager", key="k" * 32, server=f"http://{bed.WORLD}:8090", default=False)
    assert not page.run("return !!input('report')")
    page.click("Add")
    page.sees("may wake the person on call", ".outcome")
    page.save_despite_warnings("Add without a test")
    assert service.begun == 0 and saved(world, "pager")["time_zone"] == "Europe/Berlin"
    quctl(world, "alert", "remove", "pager")
    service.stop()
    page.send("Emulation.setTimezoneOverride", timezoneId="")
    page.follow("http://localhost:9090/quptime#/alerts")


def resolve_a_forgotten_note(world):
    """The problem names only the newest note, so older ones do not matter."""
    page = world.page
    world.node.run("sh", "-ec", f"""
        quctl check add tcp calm {bed.WORLD}:8080
        quctl page add of-calm --checks calm
        quctl note add 'We are on it.' calm --title 'Logins fail' --impact major""")
    page.go("checks")
    page.sees('The note "Logins fail" is still open', "[data-key='Needs attention']")
    page.go("checks/calm")
    page.sees("Logins fail", "[data-key='Other problems']")
    page.click("Resolve")
    page.submit("Publish", text="It works again.")
    assert quctl(world, "note", "list")[-1]["status"] == "resolved"
    page.until("return !document.querySelector('main').innerText.includes('Logins fail')")
    world.node.sh("quctl page remove of-calm && quctl check remove calm")
