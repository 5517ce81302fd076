# SPDX-License-Identifier: LGPL-2.1-or-later
"""For the booted host of test_twins.py: services that report through OnSuccess= and OnFailure=."""

from twins import TOKEN, Site, play, sh, wait_for

JOB = 'seq ${2:-0}; /bin/echo "run $INVOCATION_ID"; exit $1'
ALWAYS = "Environment=OPTIONS=--always-output"


class Service(Site):
    """In the lines, "{job} STATUS [N]" counts to N, names its run, and exits with that status."""

    def __init__(self, *lines, mode="work", for_templates="", prefix=""):
        super().__init__(mode)
        self.unit = prefix + self.unit
        self.write("job", JOB)
        self.reporters = f"'quptime-beat-*@{self.unit}.service'"
        sh(f"install -m 600 {self.dir}/urls /etc/{self.unit}.url")
        for result in "success", "failure":
            sh(f"printf '[Service]\\n{for_templates}\\n' | install -Dm 644 /dev/stdin "
               f"/etc/systemd/system/quptime-beat-{result}@{self.unit}.service.d/test.conf")
        self.write_unit("[Unit]", f"OnSuccess=quptime-beat-success@{self.unit}.service",
                        f"OnFailure=quptime-beat-failure@{self.unit}.service", "[Service]", "Type=oneshot",
                        *(line.format(job=f"/bin/sh {self.dir}/job", dir=self.dir) for line in lines))
        self.write_unit("[Timer]", "OnActiveSec=1d", suffix=".timer")
        sh(f"systemctl start {self.unit}.timer")

    def expect(self, *results, text="", verb="start"):
        """Returns the text of the last result."""
        self.results.clear()
        sh(f"systemctl {verb} {self.unit}")
        self.await_reports()
        assert tuple(self.results) == results, f"{self.results} instead of {results}: {self.log()}"
        sent = self.nodes[0].text if results else ""
        assert text in sent, f"{text!r} is not in {sent!r}"
        return sent

    def await_reports(self):
        wait_for("the reports have ended", lambda: not sh(f"systemctl list-jobs --no-legend {self.reporters}"))

    def log(self):
        return sh(f"journalctl --sync; journalctl -o cat -u {self.unit} -u {self.reporters}")


def each_run_sends_its_own_lines():
    service = Service("ExecStart={job} 3")
    first, second = service.expect(3, text="run "), service.expect(3, text="run ")
    assert first not in second, second
    Service("ExecStart={job} 0 500", for_templates=ALWAYS).expect(0, text="499\n500\nrun ")


def without_output():
    sent = Service("ExecStart={job} 3", for_templates="Environment=OPTIONS=--no-output").expect(3)
    assert not sent, sent
    sent = Service("ExecStart={job} 0").expect(0)
    assert not sent, sent


def the_sandbox_and_environment_of_the_job_do_not_apply():
    Service("DynamicUser=yes", "PrivateNetwork=yes", "Environment=PATH=/none http_proxy=http://127.0.0.1:1",
            "SuccessExitStatus=1", "ExecStart=/bin/false").expect(0)


def a_skipped_run_sends_nothing():
    Service("ExecCondition=false", "ExecStart=true").expect()
    Service("ExecStart=true", "[Unit]", "ConditionPathExists=/none").expect()


def other_failures():
    Service("User=no-such-user", "ExecStart=true").expect(217)
    Service("EnvironmentFile=/none", "ExecStart=true").expect("fail", text="has failed (resources)")
    Service("ExecStart=true", "ExecStartPost=false").expect("fail", text="has failed (exit-code)")
    Service("TimeoutStartSec=1", "ExecStart=sleep 999").expect("fail", text="has failed (timeout)")


def a_stopped_job():
    for kind, trap, result, text in (("simple", "-", "fail", "signal TERM"), ("oneshot", "-", "fail", "signal TERM"),
                                     ("simple", '"exit 0"', 0, "")):
        service = Service(f"Type={kind}",
                          f"ExecStart=sh -c 'trap {trap} TERM; echo >{{dir}}/ready; while :; do sleep 1; done'")
        sh(f"systemctl start --no-block {service.unit}")
        wait_for("it runs", lambda: service.read("ready"))
        service.expect(result, text=text, verb="stop")


def a_stop_before_the_job_is_no_success():
    service = Service("ExecStartPre=-sh -c 'echo >{dir}/ready; exec sleep 999'", "ExecStart=true")
    sh(f"systemctl start --no-block {service.unit}")
    wait_for("it prepares", lambda: service.read("ready"))
    service.expect(verb="stop")


def a_failed_dependency_does_not_repeat_the_previous_run():
    for status in 0, 3:
        needed = Site()
        needed.write_unit("[Service]", "Type=oneshot", f"ExecStart=mkdir {needed.dir}/once")
        service = Service(f"ExecStart={{job}} {status}", "[Unit]", f"Requires={needed.unit}.service",
                          f"After={needed.unit}.service", for_templates=ALWAYS)
        service.expect(status, text="run ")
        sent = service.expect("fail")
        assert sent == f"{service.unit}.service did not start, because a dependency failed\n", sent
        (needed.dir / "once").rmdir()
        service.expect(status, text="run ")


def a_restart_is_no_success():
    """systemd 252 fires OnSuccess= then. Of the next try and the report, the one with the smaller name starts first."""
    for prefix in "a-", "z-":
        service = Service("Type=simple", "Restart=on-failure", "ExecStart=sh {dir}/tries", prefix=prefix)
        service.write("tries", f"cd {service.dir}; mkdir once && exit 1; echo >>ready\n"
                               "until [ -e done ]; do sleep 0.3; done")
        for n_runs, verb in (1, "start"), (2, "restart"):
            sh(f"systemctl {verb} {service.unit}")
            wait_for("the next try", lambda: len(service.read("ready")) == n_runs)
            service.await_reports()
            assert 0 not in service.results, service.log()
        service.write("done", "")
        wait_for("the success", lambda: 0 in service.results)


def the_next_run_starts_at_once():
    service = Service("Type=simple", "Restart=always", "ExecStart=sh -c 'mkdir {dir}/once || sleep 999'", prefix="a-")
    sh(f"systemctl start {service.unit}")
    service.expect_results(0)


def results_wait_for_a_node():
    service = Service("ExecStart=mkdir {dir}/once", mode="refuse")
    service.expect()
    service.expect()
    assert TOKEN not in service.log() + sh("systemctl show 'quptime-beat-*'"), "the token is visible"
    service.expect_results(0, 1)


def as_before_systemd_251():
    service = Service("ExecStart=true", for_templates="UnsetEnvironment=MONITOR_SERVICE_RESULT MONITOR_EXIT_CODE")
    service.expect()
    assert "quptime-beat run" in sh("journalctl --sync; journalctl -t wrapper"), service.log()


CASES = (results_wait_for_a_node, each_run_sends_its_own_lines, without_output, a_skipped_run_sends_nothing,
         the_sandbox_and_environment_of_the_job_do_not_apply, other_failures, a_stopped_job, a_restart_is_no_success,
         a_failed_dependency_does_not_repeat_the_previous_run, as_before_systemd_251, the_next_run_starts_at_once,
         a_stop_before_the_job_is_no_success)

if __name__ == "__main__":
    play({case.__name__: case for case in CASES}, n_at_once=4)
