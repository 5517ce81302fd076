/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "runner/worker.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "model/command-login.h"
#include "runner/process.h"
#include "runner/program.h"
#include "wire/codec.h"

#define REQUEST_WAIT_SEC 10
/* The program of an alert may send in the background, as sendmail does. Only alerts ask for a log. */
#define ALERT_LINGER_USEC (20 * USEC_PER_SEC)

static int receive_request(int fd, int *input_fd, RunRequest **ret) {
        g_autofree char *packet = g_malloc(RUN_PACKET_MAX_BYTES), *error = NULL;
        _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
        struct msghdr message = {
                .msg_iov = &(struct iovec){ packet, RUN_PACKET_MAX_BYTES },
                .msg_iovlen = 1,
                .msg_control = control,
                .msg_controllen = sizeof control,
        };
        const struct timeval wait = { .tv_sec = REQUEST_WAIT_SEC };
        const struct cmsghdr *header;
        ssize_t n;

        if (setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait) < 0)
                return -EIO;
        n = recvmsg(fd, &message, MSG_CMSG_CLOEXEC);
        if (n <= 0)
                return -EIO;

        header = CMSG_FIRSTHDR(&message);
        if (header && header->cmsg_level == SOL_SOCKET && header->cmsg_type == SCM_RIGHTS)
                memcpy(input_fd, CMSG_DATA(header), sizeof *input_fd);
        return codec_decode(&run_request_type, packet, (size_t) n, (void **) ret, &error);
}

/* Makes a text fit a RunResult. Cuts between words, because half a number would be a wrong reading. */
static void clean(char **text) {
        g_auto(GStrv) lines = g_strsplit(
                        *text ? g_strdelimit(*text, "\t\r", ' ') : "", "\n", RUN_OUTPUT_MAX_BYTES);
        GString *s = g_string_new(NULL);

        for (char **line = lines; *line && s->len <= RUN_OUTPUT_MAX_BYTES; line++) {
                g_autofree char *cleaned = text_clean(*line, 2 * RUN_OUTPUT_MAX_BYTES);

                g_string_append_printf(s, "%s%s", line == lines ? "" : "\n", cleaned);
        }
        if (s->len > RUN_OUTPUT_MAX_BYTES) {
                size_t n = RUN_OUTPUT_MAX_BYTES;

                while (n > 0 && !g_ascii_isspace(s->str[n]))
                        n--;
                g_string_truncate(s, n);
        }
        g_free(*text);
        *text = g_string_free(s, /* free_segment= */ FALSE);
}

static void run(const WorkerSettings *settings, const RunRequest *request, int fd, int input_fd,
                RunResult *result) {
        g_auto(GStrv) argv = NULL;
        g_autofree char *path = NULL;
        const char *problem;

        if (command_split(request->command, &argv, &problem) < 0) {
                result->errors = g_strdup(problem);
                return;
        }
        if (!*settings->directories) {
                result->errors = g_strdup("no programs are allowed on this node: set " ENV_PROGRAMS);
                result->hint = g_strdup(", see \"man quptime-runner\"");
                return;
        }
        if (program_find(settings->directories, settings->owner, argv[0], &path, &result->errors) < 0)
                return;
        if (request->dry) {
                result->end = RUN_EXITED;
                return;
        }
        process_run(&(ProcessSpec){ .path = path,
                                    .argv = argv,
                                    .input_fd = input_fd,
                                    .cancel_fd = fd,
                                    .timeout = MIN(request->timeout, INTERVAL_MAX_USEC),
                                    .linger = request->log ? ALERT_LINGER_USEC : 0,
                                    .memory_bytes = settings->memory_bytes },
                        result);
}

void worker_serve(const WorkerSettings *settings, int fd) {
        _cleanup_(run_request_freep) RunRequest *request = NULL;
        _cleanup_(run_result_freep) RunResult *result = run_result_new();
        _cleanup_(closep) int input_fd = -1;
        g_autofree char *answer = NULL;

        if (send(fd, RUN_GREETING, strlen(RUN_GREETING), MSG_NOSIGNAL) < 0)
                return;
        if (receive_request(fd, &input_fd, &request) < 0)
                result->errors = g_strdup("the runner received no valid request");
        else
                run(settings, request, fd, input_fd, result);

        if (request) { /* before the output is cut and logged */
                command_mask_output(request->command, &result->output);
                command_mask_output(request->command, &result->errors);
        }
        clean(&result->output);
        clean(&result->errors);
        if (request && request->log && result->status != 0)
                (void) fprintf(stderr, "%.*s failed with exit status %" G_GUINT64_FORMAT ".\n%s\n%s\n",
                                (int) strcspn(request->command, " "), request->command, result->status,
                                result->output, result->errors);
        answer = codec_encode_text(&run_result_type, result);
        (void) send(fd, answer, strlen(answer), MSG_NOSIGNAL | MSG_DONTWAIT);
}
