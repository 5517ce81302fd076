/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks PostgreSQL and MySQL. The daemon connects, and hands the connection to quptime-probe, which logs
 * in. The daemon verifies the server before the program uses the password: see login-protocol.h. */

#include <errno.h>
#include <sys/socket.h>

#include "base/text.h"
#include "net/clock.h"
#include "net/detail.h"
#include "probes/context.h"
#include "probes/database.h"
#include "probes/login-program.h"
#include "probes/login-vote.h"

#define STRANGER "quptime" /* the user of a check that names none */
/* After its result, the program may wait so long for the server to close the connection. */
#define LEAVE_MAX_USEC (500 * USEC_PER_MSEC)

typedef enum Stage {
        STAGE_DIALLING,
        STAGE_AWAITING_GREETING,
        STAGE_STARTING, /* the program; without a connection, this is the rehearsal */
        STAGE_HANDSHAKE,
        STAGE_LOGGING_IN,
        STAGE_QUERYING,
        STAGE_LEAVING, /* the report is there */
} Stage;

typedef struct Login {
        Stage stage;
        usec_t stage_usec; /* when it began */
        char *host;
        uint16_t port;
        Dial *dial;
        int fd;
        sd_event_source *greeting;
        LoginProgram *program;
        usec_t start_up; /* of the program */
        Reason *distrust;
        ObservationResult distrust_result;
        LoginReport report;
} Login;

/* Returns how long the previous stage took. */
static usec_t enter_stage(Login *login, Stage stage) {
        const usec_t previous_usec = login->stage_usec;

        login->stage = stage;
        login->stage_usec = now_boottime();
        return login->stage_usec - previous_usec;
}

/* ---- the end ---- */

static void finish_with_hint(Probe *probe, const char *trouble, const char *cause, const char *hint) {
        g_autofree char *text = g_strconcat("quptime-probe ", trouble, NULL);

        probe->context->has_login_program = false;
        probe_finish_with(probe, OBSERVATION_ABSTAINED,
                        &(Reason){ .fault = FAULT_NODE,
                                        .text = text,
                                        .quote = (char *) cause,
                                        .hint = (char *) hint });
}

static void finish_without_program(Probe *probe, const char *trouble, const char *cause) {
        finish_with_hint(probe, trouble, cause, /* hint= */ NULL);
}

/* The cause lasts, such as a kernel without seccomp. No server has had a say in its words. */
static void finish_on_unfit_host(Probe *probe, const char *cause) {
        const char *hint = probe->check->type == CHECK_MYSQL
                                           ? "probe from other nodes, or see quptime-databases(7) for the "
                                             "risks of a tcp check"
                                           : "probe from other nodes, or use a tcp check";

        finish_with_hint(probe, "cannot work", cause, hint);
}

/* A bad certificate outranks all that the server says. A password that was only withheld does not hide a
 * failure, because a check without a password would see that, too. */
static bool distrust_decides(const Login *login, bool has_server_failed) {
        return login->distrust && (login->distrust_result == OBSERVATION_FAILED || !has_server_failed);
}

static void finish_by_report(Probe *probe) {
        const Login *login = probe->work;

        probe->has_tried_login =
                        login->report.result != LOGIN_PAUSED && login->report.result != LOGIN_UNABLE;
        if (distrust_decides(login, login_result_is_failure(login->report.result)))
                return probe_finish_with(probe, login->distrust_result, login->distrust);
        /* MySQL waits only some seconds for a client. */
        if (login->report.result == LOGIN_CLOSED && login->start_up > PROBE_LATE_MAX_USEC)
                probe->late = true;
        login_finish(probe, &login->report);
}

static void finish_by_timeout(Probe *probe, const char *text) {
        const Login *login = probe->work;

        probe->has_tried_login = true;
        if (distrust_decides(login, /* has_server_failed= */ true))
                return probe_finish_with(probe, login->distrust_result, login->distrust);
        probe_finish_as(probe, OBSERVATION_FAILED, REASON_TIMEOUT, text);
}

/* ---- MySQL's connection control: see late-logins.h ---- */

static void note_start(Probe *probe) {
        Probe *replaced;

        if (probe->check->type != CHECK_MYSQL)
                return;
        replaced = late_logins_note_start(probe->context->late_logins, probe->check->id, probe);
        if (replaced)
                probe_abandon(replaced);
}

static void note_outcome(Probe *probe, bool is_accepted) {
        if (probe->check->type == CHECK_MYSQL)
                late_logins_note_outcome(probe->context->late_logins, probe->check->id, is_accepted);
}

static Reason reason_of_delay(const Check *check) {
        const char *text = "the server delays the login, as MySQL's connection control does after refusals";
        const char *hint = text_is_set(check->password)
                                           ? "verify the password; the right one is also delayed once"
                                           : "give the check a password";

        return (Reason){ .kind = REASON_LOGIN_REFUSED,
                .text = (char *) text,
                .hint = (char *) hint,
                .field = (char *) "password" };
}

/* MySQL has sent its greeting, so it is not frozen. It refuses some accounts before it asks for a password,
 * so the delay may also begin in the handshake. */
static void expire_mysql_login(Probe *probe) {
        Login *login = probe->work;
        Reason delay = reason_of_delay(probe->check);
        const LateLogin late = { .fd = TAKE_FD(login->fd),
                .has_sent_password = login->stage == STAGE_LOGGING_IN,
                .is_distrusted = login->distrust,
                .vote.result = login->distrust ? login->distrust_result : OBSERVATION_ABSTAINED,
                .vote.reason = login->distrust ?: &delay };
        const Lateness lateness = late_logins_keep(
                        probe->context->late_logins, probe->check->id, probe, &late, now_boottime());

        if (lateness == LATENESS_FAILURE)
                return finish_by_timeout(probe, "connected, but no reply to the login");
        if (lateness == LATENESS_FIRST)
                probe->observation->look_again_usec = now_boottime() + LATE_LOGIN_RETRY_USEC;
        probe_note_reached(probe);
        probe_finish_with(probe, late.vote.result, late.vote.reason);
}

/* ---- the program ---- */

static void dial(Probe *probe);

/* The program's start is this node's own time, so it is neither response time nor part of the timeout. */
static void note_ready(Probe *probe) {
        Login *login = probe->work;

        login->start_up = enter_stage(login, STAGE_HANDSHAKE);
        probe->began_usec += login->start_up;
        probe->deadline_usec += login->start_up;
        (void) sd_event_source_set_time(probe->timer, probe->deadline_usec);
        probe->context->has_login_program = true;

        if (login->fd >= 0)
                return;
        login->program = login_program_free(login->program);
        dial(probe);
}

static void judge_server(Probe *probe, const LoginPacket *packet) {
        Login *login = probe->work;
        const TlsPeer peer = { .sent = packet->certificates, .n_sent = packet->n_certificates };
        const bool has_tls = packet->kind == LOGIN_TLS;
        const usec_t handshake = enter_stage(login, STAGE_LOGGING_IN);

        if (has_tls)
                probe->observation->tls = handshake;
        if (has_tls && peer.n_sent == 0 && check_verifies_database(probe->check)) {
                login->distrust_result = OBSERVATION_ABSTAINED;
                login->distrust = reason_copy(&(Reason){ .fault = FAULT_NODE,
                                .text = (char *) "the client library does not show the certificate" });
        } else
                login->distrust = database_distrust(
                                probe, has_tls ? &peer : NULL, login->host, &login->distrust_result);
        login_program_reply(login->program, /* is_granted= */ !login->distrust);
}

static void note_acceptance(Probe *probe) {
        (void) enter_stage(probe->work, STAGE_QUERYING);
        note_outcome(probe, /* is_accepted= */ true);
}

/* The probe ends with the program, so that no program runs without its place in the queue. */
static void note_report(Probe *probe, const LoginReport *report) {
        Login *login = probe->work;

        if (login_result_is_refusal(report->result)) {
                note_outcome(probe, /* is_accepted= */ false);
                /* A delayed refusal is no slow server. */
                if (probe->check->type == CHECK_MYSQL && login->stage == STAGE_LOGGING_IN)
                        probe->answered_usec = login->stage_usec;
        }
        login->report = *report;
        (void) enter_stage(login, STAGE_LEAVING);
        probe->observation->total = login->stage_usec - probe->began_usec;
        (void) sd_event_source_set_time(
                        probe->timer, MIN(probe->deadline_usec, login->stage_usec + LEAVE_MAX_USEC));
}

static void on_packet(void *userdata, const LoginPacket *packet) {
        Probe *probe = userdata;
        Login *login = probe->work;
        const Stage stage = login->stage;

        if (stage == STAGE_LEAVING)
                return finish_by_report(probe);
        if (!packet)
                return finish_without_program(probe, "has ended without a result", /* cause= */ NULL);

        if (stage == STAGE_STARTING && packet->kind == LOGIN_READY)
                note_ready(probe);
        else if (stage == STAGE_STARTING)
                finish_on_unfit_host(probe, packet->report.words);
        else if (stage == STAGE_HANDSHAKE && (packet->kind == LOGIN_PLAIN || packet->kind == LOGIN_TLS))
                judge_server(probe, packet);
        else if (stage == STAGE_LOGGING_IN && packet->kind == LOGIN_ACCEPTED)
                note_acceptance(probe);
        else if (packet->kind == LOGIN_RESULT)
                note_report(probe, &packet->report);
        else
                finish_without_program(probe, "has sent an unexpected packet", /* cause= */ NULL);
}

static void start_program(Probe *probe) {
        Login *login = probe->work;
        const Check *check = probe->check;
        const char *const request[_LOGIN_PART_MAX] = {
                [LOGIN_PART_VERSION] = LOGIN_VERSION,
                [LOGIN_PART_TYPE] = check_type_name(check),
                [LOGIN_PART_HOST] = login->host,
                [LOGIN_PART_USER] = text_is_set(check->user) ? check->user : STRANGER,
                [LOGIN_PART_PASSWORD] = check->password ?: "",
                [LOGIN_PART_DATABASE] = check->database ?: "",
        };
        g_autofree char *cause = NULL;
        int r;

        (void) enter_stage(login, STAGE_STARTING);
        r = login_program_start(probe->context->network->event, request, login->fd, on_packet, probe,
                        &login->program);
        if (r >= 0)
                return;
        if (r == -ENOENT)
                return finish_without_program(probe, "is not installed on this node", /* cause= */ NULL);
        cause = detail_from_errno(-r);
        finish_without_program(probe, "cannot be started", cause);
}

/* ---- the connection ---- */

static int on_greeting(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Probe *probe = userdata;
        Login *login = probe->work;
        uint8_t length[3] = {}; /* of the first packet, little-endian */
        const ssize_t n = recv(fd, length, sizeof length, MSG_PEEK | MSG_DONTWAIT);

        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return 0;
        login->greeting = sd_event_source_disable_unref(login->greeting);
        if (n <= 0)
                database_finish(probe, DATABASE_CLOSED, /* cause= */ NULL, /* words= */ NULL);
        else if (length[2] != 0) /* as in any text; libmariadb might wait for these megabytes */
                database_finish(probe, DATABASE_OTHER_PROTOCOL, /* cause= */ NULL, /* words= */ NULL);
        else
                start_program(probe);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Probe *probe = userdata;
        Login *login = probe->work;

        login->dial = NULL;
        probe_note_dial(probe, outcome);
        if (outcome->result != DIAL_CONNECTED)
                return probe_finish_undialled(probe, outcome);

        login->fd = TAKE_FD(*outcome->fd);
        if (probe->check->type != CHECK_MYSQL)
                return start_program(probe);
        /* MySQL speaks first, so a frozen one costs no process. */
        (void) enter_stage(login, STAGE_AWAITING_GREETING);
        if (sd_event_add_io(probe->context->network->event, &login->greeting, login->fd, EPOLLIN,
                            on_greeting, probe) < 0)
                probe_finish(probe, OBSERVATION_ABSTAINED, "out of memory");
}

static void dial(Probe *probe) {
        Login *login = probe->work;

        (void) enter_stage(login, STAGE_DIALLING);
        login->dial = probe_dial(probe, login->host, login->port, on_dialled, probe);
}

/* ---- the probe ---- */

static int login_start(Probe *probe) {
        Login *login = probe->work = g_new0(Login, 1);

        login->fd = -1;
        note_start(probe);
        if (!probe_split_target(probe, &login->host, &login->port))
                return 0;
        /* MySQL blocks a host that connects and leaves 100 times. So a program that has not worked yet, or
         * has failed last, first rehearses its start without a connection. */
        if (probe->context->has_login_program)
                dial(probe);
        else
                start_program(probe);
        return 0;
}

static void login_expired(Probe *probe) {
        Login *login = probe->work;

        if (probe->check->type == CHECK_MYSQL &&
                        (login->stage == STAGE_HANDSHAKE || login->stage == STAGE_LOGGING_IN))
                return expire_mysql_login(probe);
        switch (login->stage) {
        case STAGE_DIALLING:
                return dial_expire(login->dial, on_dialled);
        case STAGE_STARTING:
                return probe_finish_as(probe, OBSERVATION_ABSTAINED, REASON_OVERLOADED,
                                "quptime-probe did not start in time");
        case STAGE_AWAITING_GREETING:
        case STAGE_HANDSHAKE:
                return finish_by_timeout(probe, "connected, but no reply");
        case STAGE_LOGGING_IN:
                return finish_by_timeout(probe, "connected, but no reply to the login");
        case STAGE_QUERYING:
                return finish_by_timeout(probe, "logged in, but no reply to a query");
        case STAGE_LEAVING:
                return finish_by_report(probe);
        }
}

static void login_cancel(Probe *probe) {
        Login *login = TAKE_PTR(probe->work);

        if (!login)
                return;
        late_logins_note_end(probe->context->late_logins, probe->check->id, probe);
        (void) dial_cancel(login->dial);
        (void) sd_event_source_disable_unref(login->greeting);
        (void) login_program_free(login->program);
        (void) login_program_close_server(login->fd);
        (void) reason_free(login->distrust);
        g_free(login->host);
        g_free(login);
}

static unsigned login_cost(const Check *check) {
        return PROBE_COST_TLS;
}

const ProbeVTable login_probe = {
        .start = login_start,
        .expired = login_expired,
        .cancel = login_cancel,
        .cost = login_cost,
};
