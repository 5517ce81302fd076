/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/runner-call.h"

#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "base/names.h"
#include "net/detail.h"
#include "wire/codec.h"

struct RunnerCall {
        RunnerCallSpec spec; /* without command and input */
        char *request;
        int fd, input_fd;
        int connect_error;
        bool started;
        sd_event_source *io, *timer;
};

static void finish(RunnerCall *call, RunResult result) {
        call->io = sd_event_source_disable_unref(call->io);
        call->timer = sd_event_source_disable_unref(call->timer);
        call->fd = close_fd(call->fd);
        result.output = result.output ?: "";
        result.errors = result.errors ?: "";
        call->spec.done(call->spec.userdata, &result);
}

static void fail(RunnerCall *call, const char *reason) {
        g_autofree char *text = g_strdup_printf("quptime-runner@%s.service %s", call->spec.runner, reason);

        finish(call, (RunResult){ .end = call->started ? RUN_ABORTED : RUN_NOT_STARTED, .errors = text });
}

void runner_call_expire(RunnerCall *call) {
        if (call->started)
                finish(call, (RunResult){ .end = RUN_TIMED_OUT, .errors = "the program timed out" });
        else if (call->connect_error == 0 || call->connect_error == -EAGAIN)
                fail(call, "is busy or does not answer");
        else {
                g_autofree char *error = detail_from_errno(-call->connect_error), *text = NULL;

                text = g_strdup_printf(
                                "cannot connect to quptime-runner@%s.socket: %s", call->spec.runner, error);
                finish(call, (RunResult){ .end = RUN_NOT_STARTED, .errors = text });
        }
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        runner_call_expire(userdata);
        return 0;
}

static void send_request(RunnerCall *call) {
        const char *refusal = call->spec.starting ? call->spec.starting(call->spec.userdata) : NULL;
        _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
        struct msghdr message = {
                .msg_iov = &(struct iovec){ call->request, strlen(call->request) },
                .msg_iovlen = 1,
                .msg_control = control,
                .msg_controllen = call->input_fd >= 0 ? sizeof control : 0,
        };
        struct cmsghdr *header = (struct cmsghdr *) control;

        *header = (struct cmsghdr){
                .cmsg_len = CMSG_LEN(sizeof(int)), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS
        };
        memcpy(CMSG_DATA(header), &call->input_fd, sizeof(int));
        if (refusal)
                finish(call, (RunResult){ .end = RUN_NOT_ALLOWED, .errors = (char *) refusal });
        else if (sendmsg(call->fd, &message, MSG_NOSIGNAL) < 0)
                fail(call, "closed the connection");
        else
                call->started = true;
}

static int on_packet(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        RunnerCall *call = userdata;
        g_autofree char *packet = g_malloc(RUN_PACKET_MAX_BYTES), *error = NULL;
        _cleanup_(run_result_freep) RunResult *result = NULL;
        ssize_t n = recv(fd, packet, RUN_PACKET_MAX_BYTES, 0);

        if (n < 0 && errno == EAGAIN)
                return 0;
        if (n <= 0)
                fail(call, "closed the connection");
        else if (!call->started && n == strlen(RUN_GREETING) &&
                        memcmp(packet, RUN_GREETING, (size_t) n) == 0)
                send_request(call);
        else if (call->started &&
                        codec_decode(&run_result_type, packet, (size_t) n, (void **) &result, &error) >= 0)
                finish(call, *result);
        else
                fail(call, "sent an invalid answer");
        return 0;
}

/* A UNIX socket connects at once or not at all. */
static int connect_to_runner(RunnerCall *call) {
        struct sockaddr_un address = { .sun_family = AF_UNIX };

        if (g_snprintf(address.sun_path, sizeof address.sun_path, "%s/%s",
                            g_getenv(ENV_RUNNERS) ?: DIR_RUNNERS,
                            call->spec.runner) >= (int) sizeof address.sun_path)
                return -ENAMETOOLONG;
        call->fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        if (call->fd < 0 || connect(call->fd, (const struct sockaddr *) &address, sizeof address) < 0)
                return -errno;
        return 0;
}

/* Unlike a pipe, a file is complete before the program starts, and writing it never blocks. */
static int store_input(RunnerCall *call, const char *input) {
        call->input_fd = memfd_create("input", MFD_CLOEXEC);
        if (call->input_fd < 0)
                return -errno;
        return pwrite(call->input_fd, input, strlen(input), 0) == (ssize_t) strlen(input) ? 0 : -ENOMEM;
}

int runner_call_new(sd_event *event, const RunnerCallSpec *spec, RunnerCall **ret) {
        _cleanup_(runner_call_freep) RunnerCall *call = g_new(RunnerCall, 1);
        int r;

        *call = (RunnerCall){ .spec = *spec, .fd = -1, .input_fd = -1 };
        call->spec.input = call->spec.request.command = NULL;
        call->request = codec_encode_text(&run_request_type, &spec->request);
        call->connect_error = connect_to_runner(call);

        r = spec->input ? store_input(call, spec->input) : 0;
        if (r >= 0 && call->connect_error == 0)
                r = sd_event_add_io(event, &call->io, call->fd, EPOLLIN, on_packet, call);
        if (r >= 0)
                r = sd_event_add_time_relative(event, &call->timer, CLOCK_BOOTTIME,
                                call->io ? spec->request.timeout : 0, USEC_PER_MSEC, on_timer, call);
        if (r >= 0) /* a result that has arrived is read first */
                r = sd_event_source_set_priority(call->timer, SD_EVENT_PRIORITY_NORMAL + 20);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(call);
        return 0;
}

RunnerCall *runner_call_free(RunnerCall *call) {
        if (!call)
                return NULL;

        (void) sd_event_source_disable_unref(call->io);
        (void) sd_event_source_disable_unref(call->timer);
        (void) close_fd(call->fd);
        (void) close_fd(call->input_fd);
        g_free(call->request);
        g_free(call);
        return NULL;
}
