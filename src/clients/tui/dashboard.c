/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One sd-event loop handles the bus, standard input, signals and timers. Changes only schedule a redraw, and
 * redraws are rate-limited, so a burst of D-Bus signals is cheap. */

#include "tui/dashboard.h"

#include <assert.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "client/connection.h"
#include "client/hold-text.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "tui/actions.h"
#include "tui/help.h"
#include "tui/layout.h"
#include "tui/recent-hours.h"
#include "tui/screen.h"
#include "tui/view.h"

#define DRAW_PAUSE_USEC (20 * USEC_PER_MSEC) /* between redraws without a key press */
#define CLOCK_USEC USEC_PER_SEC              /* updates the ages */
#define STATUS_LINE_USEC (10 * USEC_PER_SEC) /* unless a key is pressed */
/* A partial character causes a read without a key. This many in a row mean that the terminal is gone. */
#define EMPTY_READS_MAX 100

typedef struct Dashboard {
        sd_event *event;
        Screen *screen;
        Client *client;
        Dialogs *dialogs;
        ActionContext action_context;
        RecentHours *recent_hours;
        Layout layout;
        sd_event_source *input;
        sd_event_source *draw_timer;
        sd_event_source *clock;
        bool asking; /* pkttyagent uses the terminal */
        usec_t drawn_usec;
        unsigned long generation;     /* counts the changes of the client */
        unsigned long seen[_TAB_MAX]; /* the generation that each list shows */
        unsigned n_empty_reads;       /* consecutive reads without a key */
        int signal;                   /* that ended the loop; 0: none */
        usec_t status_usec;
} Dashboard;

static usec_t now_usec(void) {
        return (usec_t) g_get_monotonic_time();
}

/* ---- drawing ---- */

static GPtrArray *rows_of(const Dashboard *dashboard, Tab tab) {
        switch (tab) {
        case TAB_PEERS:
                return client_peers(dashboard->client);
        case TAB_CHECKS:
                return client_checks(dashboard->client);
        default:
                return client_alerts(dashboard->client);
        }
}

/* Updates only the visible list. */
static void update_layout(Dashboard *dashboard) {
        Layout *layout = &dashboard->layout;
        const Tab tab = layout->tab;

        layout->node = client_node(dashboard->client);
        layout->problem = client_problem(dashboard->client);
        layout->history_problem = recent_hours_problem(dashboard->recent_hours);
        layout->read_at = client_read_at(dashboard->client);
        if (dashboard->seen[tab] == dashboard->generation)
                return;
        dashboard->seen[tab] = dashboard->generation;
        layout_count(layout, client_peers(dashboard->client), client_checks(dashboard->client),
                        client_alerts(dashboard->client));
        list_set_rows(layout->lists[tab], rows_of(dashboard, tab), layout->now_realtime);
}

static void want_bars(Dashboard *dashboard) {
        const Layout *layout = &dashboard->layout;
        g_autoptr(GPtrArray) checks = NULL;

        if (layout->tab != TAB_CHECKS || layout->problem)
                return;
        checks = list_visible(layout->lists[TAB_CHECKS]);
        recent_hours_want(dashboard->recent_hours, checks, layout->now_realtime);
}

static void draw(Dashboard *dashboard) {
        Layout *layout = &dashboard->layout;
        Canvas *canvas = screen_canvas(dashboard->screen);

        layout->now_realtime = client_time(dashboard->client);
        if (dashboard->status_usec > 0 && usec_sub(now_usec(), dashboard->status_usec) > STATUS_LINE_USEC)
                g_clear_pointer(&layout->status, g_free);
        update_layout(dashboard);
        layout_draw(layout, canvas, dashboard->dialogs);
        screen_show(dashboard->screen);
        dashboard->drawn_usec = now_usec();
        want_bars(dashboard);
}

static int on_draw(sd_event_source *source, uint64_t usec, void *userdata) {
        draw(userdata);
        return 0;
}

static void draw_soon(Dashboard *dashboard) {
        int enabled = SD_EVENT_OFF;

        (void) sd_event_source_get_enabled(dashboard->draw_timer, &enabled);
        if (enabled != SD_EVENT_OFF)
                return;
        (void) sd_event_source_set_time(dashboard->draw_timer, dashboard->drawn_usec + DRAW_PAUSE_USEC);
        (void) sd_event_source_set_enabled(dashboard->draw_timer, SD_EVENT_ONESHOT);
}

/* No SIGHUP arrives if the process has no controlling terminal, or if only its output was closed. */
static int terminal_gone(Dashboard *dashboard) {
        dashboard->signal = SIGHUP;
        return sd_event_exit(dashboard->event, 0);
}

static int on_clock(sd_event_source *source, uint64_t usec, void *userdata) {
        Dashboard *dashboard = userdata;

        if (screen_is_gone())
                return terminal_gone(dashboard);
        (void) sd_event_source_set_time(source, now_usec() + CLOCK_USEC);
        draw_soon(dashboard);
        return 0;
}

/* ---- callbacks of the client and the actions ---- */

static void on_changed(void *userdata) {
        Dashboard *dashboard = userdata;

        dashboard->generation++;
        draw_soon(dashboard);
}

static void on_transition(void *userdata, const ClientTransition *t) {
        g_autofree char *text = g_strdup_printf("%s is %s%s%s%s", t->check, t->to, *t->detail ? " (" : "",
                        t->detail, *t->detail ? ")" : "");
        Dashboard *dashboard = userdata;

        layout_set_event(&dashboard->layout, g_str_equal(t->to, "up"), text, client_time(dashboard->client));
        draw_soon(dashboard);
}

static void on_delivery(void *userdata, const ClientDelivery *d) {
        g_autofree char *text = g_strdup_printf("%s %s for %s: %s", d->check,
                        event_word(d->event, /* for_people= */ true), d->alert, d->result);
        Dashboard *dashboard = userdata;

        layout_set_event(&dashboard->layout, g_str_equal(d->result, "delivered"), text,
                        client_time(dashboard->client));
        draw_soon(dashboard);
}

static void on_asking(void *userdata, bool begins) {
        Dashboard *dashboard = userdata;

        dashboard->asking = begins;
        (void) sd_event_source_set_enabled(dashboard->input, begins ? SD_EVENT_OFF : SD_EVENT_ON);
        if (begins) {
                screen_suspend(dashboard->screen);
                (void) printf("Authentication is required. The dashboard resumes afterwards.\n");
                (void) fflush(stdout);
                return;
        }
        screen_resume(dashboard->screen, /* take_modes= */ false);
        draw_soon(dashboard);
}

static const ClientObserver observer = {
        .with_cards = true,
        .changed = on_changed,
        .transition = on_transition,
        .delivery = on_delivery,
};

static void show_sentence(Dashboard *dashboard, bool is_good, const char *sentence) {
        char **lines = g_strsplit(sentence, "\n", -1);

        g_clear_pointer(&dashboard->layout.status, g_free);
        dialogs_push(dashboard->dialogs, view_new(is_good ? "Done" : "Failed", lines));
        draw_soon(dashboard);
}

static void on_report(void *userdata, bool is_good, const char *sentence) {
        Dashboard *dashboard = userdata;
        bool is_long;

        if (!dashboard->dialogs) /* shutting down */
                return;
        is_long = strchr(sentence, '\n') ||
                  canvas_text_width(sentence) > canvas_width(screen_canvas(dashboard->screen));
        /* A dialog on top of a form would steal the user's keys. */
        if (is_long && !dialogs_are_open(dashboard->dialogs)) {
                show_sentence(dashboard, is_good, sentence);
                return;
        }
        g_free(dashboard->layout.status);
        dashboard->layout.status = g_strndup(sentence, strcspn(sentence, "\n"));
        dashboard->layout.status_is_good = is_good;
        dashboard->status_usec = now_usec();
        draw_soon(dashboard);
}

static void on_redraw(void *userdata) {
        draw_soon(userdata);
}

/* ---- keys ---- */

static void go_to_tab(Dashboard *dashboard, int tab) {
        dashboard->layout.tab = (Tab) ((tab + _TAB_MAX) % _TAB_MAX);
}

static void run_action(Dashboard *dashboard, gunichar character) {
        Layout *layout = &dashboard->layout;
        const Action *action = action_find(layout->tab, character);
        const void *row = list_selected(layout->lists[layout->tab]);

        if (action && (row || !action->needs_row))
                action->run(&dashboard->action_context, layout->tab, row);
}

static void on_character(Dashboard *dashboard, gunichar c) {
        Layout *layout = &dashboard->layout;
        List *list = layout->lists[layout->tab];

        switch (c) {
        case '1':
        case '2':
        case '3':
                go_to_tab(dashboard, (int) (c - '1'));
                break;
        case 'q':
                (void) sd_event_exit(dashboard->event, 0);
                break;
        case 'r':
                client_refresh(dashboard->client);
                recent_hours_expire(dashboard->recent_hours);
                break;
        case 's':
                list_sort_next(list);
                break;
        case 'S':
                list_sort_reverse(list);
                break;
        case '/':
                layout_begin_filter(layout);
                break;
        case '?':
                dialogs_push(dashboard->dialogs, help_new());
                break;
        default:
                run_action(dashboard, c);
        }
}

/* Ctrl-C acts like Escape in a dialog or filter, and quits otherwise. */
static void on_interrupt(Dashboard *dashboard) {
        const Key escape = { .kind = TYPED_ESCAPE };

        if (!dialogs_key(dashboard->dialogs, &escape) && !layout_filter_key(&dashboard->layout, &escape))
                (void) sd_event_exit(dashboard->event, 0);
}

static void on_key(Dashboard *dashboard, const Key *key) {
        Layout *layout = &dashboard->layout;

        g_clear_pointer(&layout->status, g_free);
        if (key->kind == TYPED_CONTROL && key->character == 'c') {
                on_interrupt(dashboard);
                return;
        }
        if (dialogs_key(dashboard->dialogs, key) || layout_filter_key(layout, key) ||
                        list_key(layout->lists[layout->tab], key) || key->pasted)
                return;
        switch (key->kind) {
        case TYPED_TAB:
        case TYPED_RIGHT:
                go_to_tab(dashboard, (int) layout->tab + 1);
                break;
        case TYPED_BACKTAB:
        case TYPED_LEFT:
                go_to_tab(dashboard, (int) layout->tab - 1);
                break;
        case TYPED_ENTER:
                run_action(dashboard, '\r');
                break;
        case TYPED_ESCAPE:
                list_set_filter(layout->lists[layout->tab], NULL);
                break;
        case TYPED_CONTROL:
                if (key->character == 'l')
                        screen_resize(dashboard->screen);
                break;
        case TYPED_CHARACTER:
                on_character(dashboard, key->character);
                break;
        default:
                break;
        }
}

static int on_input(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Dashboard *dashboard = userdata;
        bool any = false;
        Key key;

        while (screen_read_key(dashboard->screen, &key)) {
                update_layout(dashboard); /* act on current rows */
                on_key(dashboard, &key);
                any = true;
        }
        if (any) {
                dashboard->n_empty_reads = 0;
                draw(dashboard);
        } else if (events & (EPOLLHUP | EPOLLERR) || dashboard->n_empty_reads++ >= EMPTY_READS_MAX)
                return terminal_gone(dashboard);
        return 0;
}

/* ---- signals ---- */

static int on_end_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        Dashboard *dashboard = userdata;

        /* Ctrl-C at the password prompt is meant for the agent. */
        if (dashboard->asking && info->ssi_signo == SIGINT)
                return 0;
        dashboard->signal = (int) info->ssi_signo;
        return sd_event_exit(dashboard->event, 0);
}

static void resume(Dashboard *dashboard) {
        if (dashboard->asking)
                return;
        screen_resume(dashboard->screen, /* take_modes= */ true);
        draw(dashboard);
}

static int on_stop_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        Dashboard *dashboard = userdata;

        screen_suspend(dashboard->screen);
        (void) kill(getpid(), SIGSTOP);
        /* returns after SIGCONT */
        resume(dashboard);
        return 0;
}

/* After SIGSTOP, the shell may have used the terminal. */
static int on_continue_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        resume(userdata);
        return 0;
}

static int on_size_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        Dashboard *dashboard = userdata;

        if (dashboard->asking) /* resuming reads the size */
                return 0;
        screen_resize(dashboard->screen);
        draw(dashboard);
        return 0;
}

static const struct {
        int number;
        sd_event_signal_handler_t handler;
} signals[] = {
        { SIGINT, on_end_signal },
        { SIGTERM, on_end_signal },
        { SIGHUP, on_end_signal },
        { SIGQUIT, on_end_signal },
        { SIGTSTP, on_stop_signal },
        { SIGCONT, on_continue_signal },
        { SIGWINCH, on_size_signal },
};

/* ---- lifecycle ---- */

static Dashboard *dashboard_free(Dashboard *dashboard) {
        if (!dashboard)
                return NULL;
        dashboard->dialogs = dialogs_free(dashboard->dialogs); /* first: dialogs call client_forget() */
        (void) recent_hours_free(dashboard->recent_hours);
        (void) client_free(dashboard->client);
        (void) screen_free(dashboard->screen);
        layout_done(&dashboard->layout);
        (void) sd_event_source_disable_unref(dashboard->input);
        (void) sd_event_source_disable_unref(dashboard->draw_timer);
        (void) sd_event_source_disable_unref(dashboard->clock);
        (void) sd_event_unref(dashboard->event);
        g_free(dashboard);
        return NULL;
}
DEFINE_CLEANUP(Dashboard, dashboard_free);

/* Called before screen_new(), so that no signal interrupts the terminal setup. */
static int block_signals(void) {
        sigset_t set;

        (void) sigemptyset(&set);
        for (size_t i = 0; i < G_N_ELEMENTS(signals); i++)
                (void) sigaddset(&set, signals[i].number);
        return sigprocmask(SIG_BLOCK, &set, NULL) < 0 ? -errno : 0;
}

static int watch(Dashboard *dashboard) {
        int r;

        for (size_t i = 0; i < G_N_ELEMENTS(signals); i++) {
                r = sd_event_add_signal(
                                dashboard->event, NULL, signals[i].number, signals[i].handler, dashboard);
                if (r < 0)
                        return r;
        }
        r = sd_event_add_io(dashboard->event, &dashboard->input, STDIN_FILENO, EPOLLIN, on_input, dashboard);
        if (r < 0)
                return r;
        r = sd_event_add_time(
                        dashboard->event, &dashboard->draw_timer, CLOCK_MONOTONIC, 0, 1, on_draw, dashboard);
        if (r < 0)
                return r;
        r = sd_event_add_time(dashboard->event, &dashboard->clock, CLOCK_MONOTONIC, now_usec() + CLOCK_USEC,
                        CLOCK_USEC / 4, on_clock, dashboard);
        if (r < 0)
                return r;
        return sd_event_source_set_enabled(dashboard->clock, SD_EVENT_ON);
}

static int open_client(Dashboard *dashboard, const Context *context, ClientError *reterr) {
        ClientOptions options = client_options(context);
        int r;

        if (options.asking)
                options.asking = on_asking;
        options.userdata = dashboard;
        r = sd_event_new(&dashboard->event);
        return r < 0 ? client_error_set(reterr, r, "Failed to create the event loop: %s.", g_strerror(-r))
                     : client_new(&options, dashboard->event, &dashboard->client, reterr);
}

static int begin(Dashboard *dashboard, char **reterr_text) {
        int r;

        r = block_signals();
        if (r < 0)
                return r;
        r = screen_new(&dashboard->screen, reterr_text);
        if (r < 0)
                return r;
        dashboard->dialogs = dialogs_new();
        layout_init(&dashboard->layout);
        dashboard->generation = 1;
        r = watch(dashboard);
        if (r < 0)
                return r;
        dashboard->action_context = (ActionContext){
                .client = dashboard->client,
                .dialogs = dashboard->dialogs,
                .report = on_report,
                .redraw = on_redraw,
                .userdata = dashboard,
                .ascii = !output_is_utf8(),
        };
        dashboard->recent_hours = recent_hours_new(&dashboard->action_context);
        list_set_chart(dashboard->layout.lists[TAB_CHECKS], recent_hours_chart, dashboard->recent_hours);
        client_follow(dashboard->client, &observer, dashboard);
        return 0;
}

/* Raises the signal again, so that the parent sees it in the exit status. */
static void end_by_signal(int number) {
        sigset_t set;

        (void) signal(number, SIG_DFL);
        (void) sigemptyset(&set);
        (void) sigaddset(&set, number);
        (void) raise(number);
        (void) sigprocmask(SIG_UNBLOCK, &set, NULL);
}

ExitStatus dashboard_run(Context *context) {
        _cleanup_(dashboard_freep) Dashboard *dashboard = g_new0(Dashboard, 1);
        g_autofree char *error = NULL;
        ClientError no_daemon;
        int r, number;

        assert(context);

        if (open_client(dashboard, context, &no_daemon) < 0)
                return error_print(&no_daemon);

        r = begin(dashboard, &error);
        if (r >= 0)
                r = sd_event_loop(dashboard->event);
        number = dashboard->signal;
        dashboard = dashboard_free(dashboard);
        if (r < 0)
                return fail(STATUS_FAILED, "%s", error ?: g_strerror(-r));
        if (number != 0 && number != SIGINT) /* SIGINT is a normal way to quit */
                end_by_signal(number);
        return STATUS_DONE;
}
