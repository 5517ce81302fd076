/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/pages.h"

#include <errno.h>
#include <string.h>

#include "model/page.h"
#include "page/page.h"

#define REFRESH_USEC (5 * USEC_PER_SEC)
#define RECENT_USEC (15 * USEC_PER_SEC) /* up to this age, a copy is served while the daemon is busy */
#define UNVISITED_SEC 60

/* A call that is repeated on demand. */
typedef struct Refresh {
        bool running;      /* also while the call of a page waits for its turn */
        usec_t ended_usec; /* 0: it is due */
        GQueue waiting;    /* of Request */
} Refresh;

typedef struct PageCopy {
        HttpPages *pages;
        char *name;
        Refresh refresh;
        bool is_outdated;  /* the running call began before a change */
        bool is_repeat;    /* it replaces an outdated one */
        PageData *data;    /* NULL: none yet; then there are no files either */
        usec_t data_usec;  /* when it arrived */
        GPtrArray *files;  /* of PageFile; NULL until a visitor needs them */
        GHashTable *etags; /* PageFile -> text */
        unsigned timer;    /* for the next refresh without a visitor, or 0 */
} PageCopy;

/* A page that asks for the root of a host. */
typedef struct Root {
        char *name;
        char *host; /* as of host_of(); may be NULL */
        int port;
} Root;

struct HttpPages {
        ClientLoop *loop;
        Refresh refresh;  /* of the names */
        char **names;     /* NULL: the daemon has never answered */
        GPtrArray *roots; /* of Root */
        uint64_t config_version, notes_version;
        uint64_t asked_version,
                        listed_version; /* config_version when the names were asked for, and of `roots` */
        GHashTable *copies;             /* name -> PageCopy */
        GQueue queued;                  /* of PageCopy: their calls wait for their turn */
        unsigned n_calls;               /* of GetPage() */
};

static usec_t now_usec(void) {
        return (usec_t) g_get_monotonic_time();
}

/* ---- refreshing ---- */

static bool refresh_is_due(const Refresh *refresh) {
        return !refresh->running &&
               (refresh->ended_usec == 0 || now_usec() >= refresh->ended_usec + REFRESH_USEC);
}

static void refresh_begin(Refresh *refresh, ClientLoop *loop, const char *method, const char *json,
                client_done_t done, void *userdata) {
        refresh->running = true;
        client_ask(client_loop_client(loop), method, json, done, userdata);
        client_loop_wake(loop);
}

/* Each request leaves the queue: it gets its response, or waits for another call. */
static void refresh_end(Refresh *refresh, HttpPages *pages) {
        refresh->running = false;
        refresh->ended_usec = now_usec();
        while (refresh->waiting.head)
                http_pages_serve(pages, refresh->waiting.head->data);
}

/* ---- one page ---- */

static void copy_clear_files(PageCopy *copy) {
        g_clear_pointer(&copy->etags, g_hash_table_unref);
        g_clear_pointer(&copy->files, g_ptr_array_unref);
}

static void copy_free(void *p) {
        PageCopy *copy = p;

        client_forget(client_loop_client(copy->pages->loop), copy);
        g_clear_handle_id(&copy->timer, g_source_remove);
        copy_clear_files(copy);
        (void) page_data_free(copy->data);
        g_free(copy->name);
        g_free(copy);
}

static PageCopy *copy_get(HttpPages *pages, const char *name) {
        PageCopy *copy = g_hash_table_lookup(pages->copies, name);

        if (copy)
                return copy;
        copy = g_new0(PageCopy, 1);
        copy->pages = pages;
        copy->name = g_strdup(name);
        (void) g_hash_table_insert(pages->copies, copy->name, copy);
        return copy;
}

static const GPtrArray *copy_files(PageCopy *copy) {
        if (!copy->files) {
                copy->files = page_render(copy->data);
                copy->etags = g_hash_table_new_full(g_direct_hash, g_direct_equal, NULL, g_free);
        }
        return copy->files;
}

static const char *copy_etag(PageCopy *copy, const PageFile *file) {
        if (!g_hash_table_contains(copy->etags, file)) {
                g_autofree char *digest = g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, file->bytes);

                (void) g_hash_table_insert(copy->etags, (void *) file, g_strdup_printf("\"%.32s\"", digest));
        }
        return g_hash_table_lookup(copy->etags, file);
}

static void on_page(void *userdata, const ClientError *error, const Answer *answer);

static PageCopy *take_next_queued(HttpPages *pages) {
        for (GList *link = pages->queued.head; link; link = link->next) {
                PageCopy *copy = link->data;

                if (copy->refresh.waiting.head) {
                        g_queue_delete_link(&pages->queued, link);
                        return copy;
                }
        }
        return g_queue_pop_head(&pages->queued);
}

static void call_queued(HttpPages *pages) {
        while (pages->queued.head && pages->n_calls < HTTP_PAGE_CALLS_MAX) {
                PageCopy *copy = take_next_queued(pages);
                g_autofree char *arguments = client_arguments("name", copy->name, NULL);

                copy->is_outdated = false;
                pages->n_calls++;
                refresh_begin(&copy->refresh, pages->loop, "GetPage", arguments, on_page, copy);
        }
}

static void copy_refresh(PageCopy *copy) {
        g_clear_handle_id(&copy->timer, g_source_remove);
        copy->refresh.running = true;
        g_queue_push_tail(&copy->pages->queued, copy);
        call_queued(copy->pages);
}

static gboolean on_unvisited(void *userdata) {
        PageCopy *copy = userdata;

        copy->timer = 0;
        copy_refresh(copy);
        return G_SOURCE_REMOVE;
}

/* It may show what is no longer public. The next copy is fetched at once, in case the daemon stops. */
static void copy_discard(PageCopy *copy) {
        copy->data = page_data_free(copy->data);
        copy_clear_files(copy);
        if (copy->refresh.running)
                copy->is_outdated = true;
        else if (strv_has(copy->pages->names, copy->name))
                copy_refresh(copy);
        else
                copy->refresh.ended_usec = 0; /* a removed page may be back */
}

static void on_page(void *userdata, const ClientError *error, const Answer *answer) {
        PageCopy *copy = userdata;

        copy->pages->n_calls--;
        /* Only once, or constant changes would keep the visitors waiting. */
        copy->is_repeat = copy->is_outdated && !copy->is_repeat;
        if (copy->is_repeat) {
                copy_refresh(copy);
                return;
        }

        if (!error) {
                (void) page_data_free(copy->data);
                copy->data = page_data_copy(answer->page);
                copy->data_usec = now_usec();
        } else if (error->code == -ENOENT) {
                strv_remove(copy->pages->names, copy->name);
                copy->data = page_data_free(copy->data);
        } else if (copy->data && (error->code == -ENOTCONN || now_usec() > copy->data_usec + RECENT_USEC))
                page_data_outdate(copy->data);
        copy_clear_files(copy);
        if (strv_has(copy->pages->names, copy->name))
                copy->timer = g_timeout_add_seconds(UNVISITED_SEC, on_unvisited, copy);
        refresh_end(&copy->refresh, copy->pages);
        if (copy->is_outdated)
                copy_discard(copy);
        call_queued(copy->pages);
}

/* ---- the names ---- */

/* "https://Status.example.org./" gives "status.example.org". NULL: it is no URL. *ret_port: -1 for none */
static char *host_of(const char *url, int *ret_port) {
        g_autofree char *host = NULL;
        char *ascii;

        if (!g_uri_split_network(
                            url, G_URI_FLAGS_NONE, /* scheme= */ NULL, &host, ret_port, /* error= */ NULL))
                return NULL;
        ascii = g_hostname_to_ascii(host);
        if (ascii && g_str_has_suffix(ascii, "."))
                ascii[strlen(ascii) - 1] = '\0';
        return ascii;
}

static Root *root_new(const Page *page) {
        Root *root = g_new0(Root, 1);

        root->name = g_strdup(page->name);
        root->host = host_of(page->url, &root->port);
        return root;
}

static void root_free(void *p) {
        Root *root = p;

        g_free(root->name);
        g_free(root->host);
        g_free(root);
}

static gboolean is_unused(void *name, void *value, void *userdata) {
        const PageCopy *copy = value;

        return !copy->refresh.running && !strv_has(copy->pages->names, name);
}

static void on_names(void *userdata, const ClientError *error, const Answer *answer) {
        HttpPages *pages = userdata;

        if (!error) {
                g_autoptr(GStrvBuilder) names = g_strv_builder_new();

                g_ptr_array_set_size(pages->roots, 0);
                FOREACH (const Page, page, answer->pages) {
                        g_strv_builder_add(names, page->name ?: "");
                        if (page_is_at_root(page))
                                g_ptr_array_add(pages->roots, root_new(page));
                }
                pages->listed_version = pages->asked_version;
                g_strfreev(pages->names);
                pages->names = g_strv_builder_end(names);
                (void) g_hash_table_foreach_remove(pages->copies, is_unused, /* user_data= */ NULL);
        }
        refresh_end(&pages->refresh, pages);
}

/* A new page is found at once. */
void http_pages_changed(HttpPages *pages) {
        const NodeInfo *node = client_node(client_loop_client(pages->loop));
        GHashTableIter iter;
        void *copy;

        if (!node || (node->config_version == pages->config_version &&
                                     node->notes_version == pages->notes_version))
                return;
        pages->config_version = node->config_version;
        pages->notes_version = node->notes_version;
        pages->refresh.ended_usec = 0;
        g_hash_table_iter_init(&iter, pages->copies);
        while (g_hash_table_iter_next(&iter, NULL, &copy))
                copy_discard(copy);
}

/* ---- pages at the root of a host ---- */

/* The name of the page at the root of the request's host, or NULL. Proxies may drop or add the port, so
 * a missing one matches any. But a page with the same port comes first. X-Forwarded-Host and Forwarded
 * do not count: many proxies pass on what a visitor has put there. */
static const char *find_root(const HttpPages *pages, const Request *request) {
        g_autofree char *url = g_strconcat("http://", request_header(request, "Host"), NULL);
        int port;
        g_autofree char *host = host_of(url, &port);
        const char *similar = NULL;

        FOREACH (const Root, root, pages->roots) {
                if (!host || !root->host || g_ascii_strcasecmp(host, root->host) != 0 ||
                                !strv_has(pages->names, root->name))
                        continue;
                if (port == root->port)
                        return root->name;
                if (!similar && (port < 0 || root->port < 0))
                        similar = root->name;
        }
        return similar;
}

/* Pages may be named "api" or "badge", but they have no such files. */
static bool is_in_directory_of_root(const char *path) {
        return g_str_has_prefix(path, "api/v2/") ||
               (g_str_has_prefix(path, PAGE_BADGES "/") && g_str_has_suffix(path, ".svg") &&
                               !strchr(path + strlen(PAGE_BADGES "/"), '/') &&
                               !g_str_equal(path, PAGE_BADGES "/" PAGE_BADGE));
}

/* ---- responses ---- */

/* Customers read this. The text reveals neither the names of pages nor which hosts have one. */
static void respond_not_found(Request *request) {
        request_respond_text(request, SOUP_STATUS_NOT_FOUND,
                        "Not found. Check that you have the full address of the status page.\n");
}

static void respond_unavailable(Request *request) {
        request_set_header(request, "Retry-After", "5");
        request_respond_text(request, SOUP_STATUS_SERVICE_UNAVAILABLE,
                        "The status is unknown, because the monitor on this host does not respond.\n");
}

/* The links of a page are relative to its directory. So is this one, because a proxy may add a prefix. */
static void respond_with_slash(Request *request, const char *name) {
        g_autofree char *location = g_strconcat(name, "/", NULL);

        request_set_header(request, "Location", location);
        request_respond(request, SOUP_STATUS_MOVED_PERMANENTLY, /* content_type= */ NULL, /* body= */ NULL);
}

static void respond_file(PageCopy *copy, Request *request, const char *encoded_path) {
        g_autofree char *path = g_uri_unescape_string(encoded_path, /* illegal_characters= */ NULL);
        const PageFile *file = path ? page_file_find(copy_files(copy), *path ? path : PAGE_INDEX) : NULL;
        const char *known = request_header(request, "If-None-Match"), *etag;

        if (!file)
                return respond_not_found(request);
        etag = copy_etag(copy, file);
        request_set_header(request, "ETag", etag);
        request_set_header(request, "Cache-Control", "max-age=5");
        request_set_header(request, "Access-Control-Allow-Origin", "*");
        request_set_header(request, "Content-Security-Policy",
                        g_str_equal(file->path, PAGE_INDEX) ? page_index_policy : PAGE_SECURITY_POLICY);
        if (copy->data->noindex) /* only HTML can say that itself */
                request_set_header(request, "X-Robots-Tag", "noindex");
        /* The header is a list, and a proxy that compresses puts W/ before a tag. */
        if (known && (strstr(known, etag) || g_str_equal(known, "*")))
                request_respond(request, SOUP_STATUS_NOT_MODIFIED, /* content_type= */ NULL,
                                /* body= */ NULL);
        else
                request_respond(request, SOUP_STATUS_OK, file->content_type, file->bytes);
}

/* The visitor who causes a refresh waits for it. Others wait only if the copy is old. */
static void serve_copy(PageCopy *copy, Request *request, const char *encoded_path) {
        Refresh *refresh = &copy->refresh;

        if (refresh_is_due(refresh)) {
                copy_refresh(copy);
                request_wait(request, &refresh->waiting);
        } else if (refresh->running && (!copy->data || now_usec() > refresh->ended_usec + RECENT_USEC))
                request_wait(request, &refresh->waiting);
        else if (copy->data)
                respond_file(copy, request, encoded_path);
        else
                respond_unavailable(request);
}

/* The path does not begin with the name of a page. */
static void serve_unnamed(HttpPages *pages, Request *request, const char *path) {
        const char *root = find_root(pages, request);
        const bool is_certain = root && pages->listed_version == pages->config_version;

        if (!is_certain && refresh_is_due(&pages->refresh)) {
                pages->asked_version = pages->config_version;
                refresh_begin(&pages->refresh, pages->loop, "ListPages", /* json= */ NULL, on_names, pages);
        }

        if (!is_certain && pages->refresh.running)
                request_wait(request, &pages->refresh.waiting);
        else if (root)
                serve_copy(copy_get(pages, root), request, path);
        else if (pages->names)
                respond_not_found(request);
        else
                respond_unavailable(request);
}

void http_pages_serve(HttpPages *pages, Request *request) {
        const char *path = request_path(request) + 1, *slash = strchr(path, '/');
        g_autofree char *name = g_strndup(path, strcspn(path, "/"));

        if (!client_loop_client(pages->loop))
                respond_unavailable(request);
        else if (!strv_has(pages->names, name) || is_in_directory_of_root(path))
                serve_unnamed(pages, request, path);
        else if (!slash)
                respond_with_slash(request, name);
        else
                serve_copy(copy_get(pages, name), request, slash + 1);
}

/* ---- lifecycle ---- */

HttpPages *http_pages_new(ClientLoop *loop) {
        HttpPages *pages = g_new0(HttpPages, 1);

        pages->loop = loop;
        pages->roots = g_ptr_array_new_with_free_func(root_free);
        pages->copies = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, copy_free);
        return pages;
}

HttpPages *http_pages_free(HttpPages *pages) {
        if (!pages)
                return NULL;

        if (client_loop_client(pages->loop))
                client_forget(client_loop_client(pages->loop), pages);
        g_queue_clear(&pages->queued);
        g_hash_table_unref(pages->copies);
        g_strfreev(pages->names);
        g_ptr_array_unref(pages->roots);
        g_free(pages);
        return NULL;
}
