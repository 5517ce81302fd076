/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "login-app.h"

#define FORM { .status = 200, .has_form = true }
#define BACK { .status = 200, .has_form = true, .is_via_login = true }
#define BARE { .status = 200 }
#define JSON { .status = 200, .is_json = true }
#define DENIED { .status = 401 }

const AppKind app_kinds[11] = {
        { "form", FORM, BACK, .has_cookies = true },
        { "form200", BACK, FORM, .has_cookies = true },
        { "json", DENIED, DENIED, .has_cookies = true },
        { "quiet", BARE, DENIED, .has_cookies = true },
        { "bare", BARE, BARE, .has_cookies = true },
        { "renews", FORM, BACK, .has_cookies = true, .renews = true },
        { "token", DENIED, DENIED },
        { "token200", JSON, DENIED },
        { "one-cookie", FORM, BACK, .has_cookies = true, .has_one_session = true },
        { "one-token", DENIED, DENIED, .has_one_session = true },
        { "one-slow", FORM, BACK, .has_cookies = true, .has_one_session = true, .is_slow = true },
};

bool app_fault_is_outage(const AppFault *fault) {
        return fault->everywhere > 0 || fault->login_status > 0 || fault->lacks_word || fault->forgets;
}

void app_restart(App *app) {
        g_array_set_size(app->live, 0);
}

static unsigned issue(App *app) {
        app->n_issued++;
        g_array_append_val(app->live, app->n_issued);
        return app->n_issued;
}

/* In the worst case, all other pages without the expected text look the same too. */
uint32_t page_digest(const Page *page) {
        return page->status > 400 ? page->status : 1U + page->is_outage_page + 2U * page->is_good;
}

Page app_outage_page(const App *app) {
        return (Page){ .status = app->is_in_between ? app->fault->in_between : app->fault->everywhere,
                .is_json = app->fault->is_json,
                .is_outage_page = true };
}

Page app_log_in(App *app) {
        Page wrong = app->kind->to_wrong_password;

        if (app_outage_page(app).status > 0)
                return app_outage_page(app);
        if (app->fault->login_status > 0)
                return (Page){ .status = app->fault->login_status };
        if (app->fault->changes_password) {
                wrong.session = app->kind->has_cookies && wrong.status < 400 ? ++app->n_issued : 0;
                return wrong;
        }
        if (app->kind->has_one_session)
                app_restart(app);
        return (Page){ .status = 200, .session = issue(app) };
}

Page app_get(App *app, unsigned session) {
        const bool is_hit = app->fault->now_and_then > 0 && g_rand_int_range(app->random, 0, 3) == 0;
        Page page = { .status = 200, .is_good = !app->fault->lacks_word };
        unsigned place = app->live->len;

        if (app_outage_page(app).status > 0)
                return app_outage_page(app);
        if (is_hit && app->fault->now_and_then == 500)
                return (Page){ .status = 500 };
        while (place > 0 && g_array_index(app->live, unsigned, place - 1) != session)
                place--;
        if (place == 0 || is_hit || app->fault->forgets)
                return app->kind->to_stranger;
        if (app->kind->renews) {
                g_array_remove_index(app->live, place - 1);
                page.session = issue(app);
        }
        return page;
}
