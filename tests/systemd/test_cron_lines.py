# SPDX-License-Identifier: LGPL-2.1-or-later
"""Ordinary cron lines write the same bytes and exit alike with and without quptime-beat.

Each runs in a shell, under cron and as a service, on a good and on a full disk. QUPTIME_BEAT names another script."""

import contextlib
import http.server
import itertools
import os
import pathlib
import shlex
import threading

import bed

SCRIPT = pathlib.Path(os.environ.get("QUPTIME_BEAT") or bed.harness.beat_script())
ROW = "row4417"
TOP = "/srv/lines"
# The line, and whether its job succeeds on a good and on a full disk.
LINES = (
    ("RUN -- dump >out", True, False),
    ("RUN -- dump | gzip -1 >out", True, False),
    ("RUN -- dump 2>>log | gzip -1 >out", True, False),
    ("RUN -- dump 3 | cat >out", False, False),
    ("RUN -- dump >/dev/null", True, True),
    (f"RUN -- tar -C {TOP} -cf - rows | gzip -1 >out", True, False),
    (f"RUN -- cp {TOP}/rows out >/dev/null 2>&1", True, False),
    ("RUN -- setpriv --reuid=nobody sh -c 'echo done >/dev/stderr' >/dev/null 2>&1", True, True),
    ("dump | RUN -- gzip -1 >out", True, False),
    ("RUN -- flock -n lock dump >out && touch finished", True, False),
    ("RUN -- seq 3 >>log 2>&1", True, False),
    ("RUN -- ls /missing >>log 2>&1", False, False),
    ("RUN -- seq 200000 2>&1 | cat >log", True, False),
    ("RUN --no-output -- dump 2>&1 | cat >out", True, False),
    ("RUN --shell 'mkdir sub && cd sub && dump | gzip -1 >out'", True, False),
    ("RUN --shell 'dump 3 | gzip -1 >out'", False, False),
    ("RUN --shell '. /etc/os-release && NAME=$ID printenv NAME >out'", True, False),
    ("RUN --shell 'if test -x /bin/sh; then dump; fi' >out", True, False),
    ("RUN --shell 'sleep 0; ls /missing'", False, False),
    # The traps of docs/jobs.md, and their remedies.
    ("RUN --shell 'echo noise | grep -v noise'", False, False),
    ("RUN --shell 'echo noise | sed /noise/d'", True, True),
    ("RUN --shell 'dump | head >out'", False, False),
    ("RUN --shell 'dump | sed -n 1,10p >out'", True, False),
    ("RUN --shell 'dump 3 >out; touch uploaded'", True, True),
    ("RUN --shell 'dump 3 >out && touch uploaded'", False, False),
    (r"RUN --shell 'test $(date -ud @0 +\%F) = 1970-01-01'", True, True),
    ("RUN --shell 'test '$HOME' = \"/root\" && test '\\''a  b'\\'' = \"a  b\"'", True, True),
)
# "bare" takes the place of the wrapper, and notes the exit status that the wrapper must report.
SETUP = f"""set -e
mkdir -p {TOP}; cd {TOP}; mkdir good full notes
mount -t tmpfs -o size=4k none full; echo >full/filler
head -c 600k /dev/urandom | base64 | sed 's/$/{ROW}/' >rows
cat >/usr/bin/dump <<'END'
#!/bin/sh
cat {TOP}/rows || exit
exit ${{1:-0}}
END
cat >/usr/bin/bare <<'END'
#!/bin/sh
note=$1; shift
[ "$1" != --no-output ] || shift
if [ "$1" = --shell ]; then bash -o pipefail -c "$2"; else shift; "$@"; fi
status=$?; echo $status >"$note"; exit $status
END
chmod +x /usr/bin/dump /usr/bin/bare /usr/bin/wrapper
"""


@contextlib.contextmanager
def receiver():
    """Yields its URL, and the name of each run -> (exit status, output)."""
    results = {}

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            _, name, suffix = self.path.partition("?")[0].split("/")
            if suffix != "start":
                results[name] = suffix, self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response(200)
            self.end_headers()

        do_POST = do_GET

        def log_message(self, *_):
            pass

    with bed.harness.in_namespace(bed.shared().bed.world):
        server = http.server.ThreadingHTTPServer((bed.WORLD, 0), Handler)
    with server:
        server.socket.listen(256)
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        try:
            yield f"http://{bed.WORLD}:{server.server_port}", results
        finally:
            server.shutdown()


def commands(name, disk, line):
    """Each leaves the exit status of the line, and a digest of the files that it has written."""
    note = f"{TOP}/notes/{name}"
    for form, start in ("bare", f"bare {note}.job"), ("wrapped", f"wrapper run --url-file {TOP}/{name}.url"):
        folder = f"{TOP}/{disk}/{name}.{form}"
        yield (f"mkdir {folder}; cd {folder}; {line.replace('RUN', start)}; "
               f"echo $? $(find . -type f -exec cksum {{}} + | sort) >{note}.{form}")


def compare(run_all):
    node = bed.shared().nodes[0]
    runs = {f"{disk}-{number}": (disk, line, on_good if disk == "good" else on_full)
            for (number, (line, on_good, on_full)), disk in itertools.product(enumerate(LINES), ("good", "full"))}

    def all_notes():
        notes = dict(row.split(":", 1) for row in node.sh(f"cd {TOP}/notes; grep -r . || true").splitlines())
        return len(notes) == 3 * len(runs) and notes

    with receiver() as (url, results):
        try:
            node.sh("cat >/usr/bin/wrapper", input=SCRIPT.read_text())
            node.sh(SETUP + f"for name in {' '.join(runs)}; do echo {url}/$name >$name.url; done")
            run_all(node, [command for name, (disk, line, _) in runs.items() for command in commands(name, disk, line)])
            notes = bed.wait_for("all lines have ended", all_notes, 120, every=0.5)
        finally:
            node.sh(f"umount -l {TOP}/full; rm -rf {TOP} /usr/bin/dump /usr/bin/bare /usr/bin/wrapper")

    faults = []
    for name, (disk, line, succeeds) in runs.items():
        bare, wrapped, status = (notes[f"{name}.{kind}"] for kind in ("bare", "wrapped", "job"))
        reported, output = results.get(name, ("nothing", b""))
        assert (status == "0") == succeeds, (line, disk, status)
        if (bare, status) != (wrapped, reported):
            faults.append(f"{line} on a {disk} disk: [{bare}] became [{wrapped}], and status {status} {reported}")
        if ROW.encode() in output:
            faults.append(f"{line} on a {disk} disk: the node got the dump")
    assert not faults, "\n".join(faults)


def test_lines_in_a_shell():
    compare(lambda node, lines: node.sh("\n".join(lines), timeout=200))


def test_lines_under_cron():
    def run_all(node, lines):
        """At its first start, cron runs the lines with @reboot. This machine's own jobs must not run."""
        # cron ends the command at a bare %, and makes the rest its input.
        percent = f"wrapper run --url-file {TOP}/percent.url --shell 'cat >{TOP}/percent' %F"
        node.sh(f"sed s/good-0/percent/ {TOP}/good-0.url >{TOP}/percent.url")
        node.sh("rm -f /etc/cron.d/* /var/spool/cron/crontabs/*; cat >/etc/crontab; systemctl start cron",
                input='MAILTO=""\n' + "".join(f"@reboot root {line}\n" for line in [percent, *lines]))
        bed.wait_for("the job has read the rest", lambda: node.sh(f"cat {TOP}/percent") == "F", 120)

    bed.harness.need("cron")
    try:
        compare(run_all)
    finally:
        bed.shared().nodes[0].systemctl("stop", "cron")


def test_lines_as_services():
    def run_all(node, lines):
        node.sh("\n".join("systemd-run --quiet --wait --uid=root sh -c " + shlex.quote(line.replace("$", "$$"))
                          for line in lines), timeout=200)

    compare(run_all)


if __name__ == "__main__":
    bed.main_of(globals())
