#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The form for a database, with a plain daemon and real PostgreSQL: one without TLS, and one with a private CA."""

import json

from service import Service, ServicePage

import harness
from databases import PASSWORD
from harness import Cluster
from sql_servers import Postgres
from upkeep import finish


def settings(node, name):
    return json.loads(node.quctl("--json=short", "check", "list", name).stdout)[0]


def paste(page, text):
    page.until("""
        input("target").value = text;
        input("target").dispatchEvent(new InputEvent("input", { inputType: "insertFromPaste", bubbles: true }));
        return true;""", text=text)


def try_a_mistake(page, name, wrong, cause):
    right = page.value(name)
    page.fill(**{name: wrong})
    page.click("Try")
    page.sees(cause, ".outcome")
    assert "would miss outages" in page.text(".outcome") and "--" not in page.text(".outcome"), page.text(".outcome")
    page.fill(**{name: right})


def paste_and_allow(node, page, postgres):
    page.activate("Add a check")
    paste(page, f"postgres://monitor:{PASSWORD}@{postgres.target}/shop")
    page.until("return input('type').value == 'postgres' && input('database').value == 'shop'")
    assert not page.differences({"target": postgres.target, "name": postgres.target, "user": "monitor",
                                 "password": PASSWORD, "insecure": False})
    assert page.run("return input('password').type == 'password' && input('password').checkVisibility()")
    page.sees("An administrator may get in", "dialog")
    page.type_into("name", "orders")
    page.activate("Add")
    page.sees("the password was not sent", ".outcome")
    assert "--" not in page.text(".outcome"), page.text(".outcome")
    page.click("Allow it and try again")
    page.sees("The probe succeeded", ".outcome")
    try_a_mistake(page, "password", "wrong", "refuses the user or the password")
    try_a_mistake(page, "database", "shoq", "no such database")
    finish(page, "Add")
    assert settings(node, "orders")["insecure"]


def type_into_a_saved_check(node, page):
    page.go("checks/orders")
    page.activate("Edit")
    page.type_into("target", "postgres://ann:new-password@localhost:1")
    page.press("Tab")
    page.until("return input('target').value == 'localhost:1' && input('password').value == 'new-password'")
    page.save_despite_warnings("Save")
    assert settings(node, "orders")["user"] == "ann"


def paste_what_does_not_fit(page):
    page.go("checks")
    page.activate("Add check")
    paste(page, f"mongodb+srv://ann:{PASSWORD}@localhost")
    page.sees("is not supported", "dialog")
    assert page.value("name") == "mongodb"
    paste(page, f"mqtts://ann:{PASSWORD}@localhost")
    page.sees("login of the connection string is dropped", "dialog")
    assert not page.differences({"type": "mqtt", "target": "localhost", "tls": True})


def trust_the_provider(page, hosted):
    paste(page, f'DATABASE_URL="postgres://monitor:{PASSWORD}@{hosted.target}/shop"')
    page.until("return input('type').value == 'postgres' && input('database').value == 'shop'")
    page.click("Try")
    page.sees("not trusted", ".outcome")
    outcome = page.text(".outcome")
    assert outcome.index("Trusted CAs") < outcome.index("Send password unsafely"), outcome
    assert "a private CA" in page.text(".field:has([name=ca])")
    page.click('Show "Trusted CAs"')
    page.until("return document.activeElement.name == 'ca'")

    ca = hosted.ca.read_text()
    page.fill(ca=ca * (180000 // len(ca)))
    page.click("Try")
    page.sees("the provider's file for its region", "dialog")
    page.fill(ca=ca)
    page.click("Try")
    page.sees("The probe succeeded", ".outcome")


def test_a_pasted_connection_string():
    with Cluster(1) as cluster, Postgres(tls=False) as postgres, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page, Postgres() as hosted:
        page.log_in()
        paste_and_allow(node, page, postgres)
        cluster.all_see("orders", "up")
        type_into_a_saved_check(node, page)
        paste_what_does_not_fit(page)
        trust_the_provider(page, hosted)
        assert not page.exceptions, page.exceptions


def test_the_port_of_mysql_chooses_its_type():
    def type_after(target, **values):
        """Once the form has caught up, which a trial waits for."""
        page.activate("Add a check")
        page.fill(**values)
        paste(page, target)
        page.click("Try")
        page.sees("node1", ".outcome")
        kind = page.value("type")
        page.click("Cancel")
        return kind

    with Cluster(1) as cluster, Service(cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        page.log_in()
        assert type_after("127.0.33.6:3306") == "mysql"
        assert type_after("127.0.33.6:33060") == type_after("http://127.0.33.6:3306") == "http"
        assert type_after("127.0.33.6:3306", invert=True) == "http"
        assert type_after("127.0.33.6:3306", type="tcp") == "tcp"
        assert not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
