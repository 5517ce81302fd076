# SPDX-License-Identifier: LGPL-2.1-or-later
"""One booted host moves to a new server, loses its database, and grows to three."""
import bed
import harness
from one_host import becomes, commands, figures, findings, outage, outages, rows, watch


def test_move_break_and_grow() -> None:
    with bed.Bed(3) as b:
        old, new, third = b.nodes
        target = harness.HttpTarget(bed.WORLD, 8080, b.world).start()
        for node in b.nodes:
            node.systemctl("enable", "--now", "quptime")
        old.init()
        watch(old, target)
        old.systemctl("enable", "quptime-http.socket")
        new.init()
        outage(old, target)
        end = rows(old, "history")[0]["end"]
        history, report = outages(old), figures(old, "web", end)

        def is_whole(node: bed.Node) -> bool:
            return figures(node, "web", end) == report and outages(node) == history

        old.sh("cd /etc/systemd/system; mkdir -p timers.target.wants; "
               "ln -s ../quptime-beat.timer ../quptime-mine.timer timers.target.wants")
        old.systemctl("start", "quptime-backup.service")
        said = new.quctl("restore", "-", input=old.sh("cat /var/backups/quptime/*")).stdout
        own, of_http = commands(said)
        for unit in "quptime-beat.timer", "quptime-mine.timer":
            assert unit in said and unit not in own + of_http, said
        new.sh(f"{own} && {of_http}")
        assert new.is_active("quptime-http.socket") and history and is_whole(new)

        new.sh("systemctl stop quptime; cd /var/lib/quptime; truncate -s 5000 register.db; chown root register.db; "
               "! systemctl start quptime")
        new.sh(commands(new.show("StatusText"))[0] + " && ! systemctl start quptime")
        start, = commands(new.sh(commands(new.show("StatusText"))[0]))
        new.sh(start)
        becomes(new, "web", "up")
        assert is_whole(new)

        new.quctl("check", "add", "exec", "own port", "check_backups -d /srv", "--interval", "1h")
        old.quctl("node", "reset", "--yes")
        for node in old, third:
            assert "--nodes" in node.quctl("join", new.quctl("-q", "node", "invite").stdout.strip()).stderr
        third.sh(commands(findings(third, "check own port")[0]["remedy"])[0])
        assert not findings(third, "check own port")
        new.quctl("check", "remove", "own port")
        for node in b.nodes:
            harness.wait_until("the whole report", lambda: is_whole(node), every=0.5)


harness.main(globals(), skip=bed.available())
