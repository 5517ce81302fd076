/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the files of a status page say. tests/fuzz/fuzz-page.c tests their syntax. */

#include <string.h>

#include "../../time-zones.h"
#include "model/page-css.h"
#include "page/page.h"
#include "wire/codec.h"

#define NOW "'id':'p','title':'Shop & Co','time_zone':'Europe/Berlin','at':'2026-11-17T13:32:00Z'"
#define WEB "{'id':'w','label':'Website','group':'Shop','state':'up','up':999999,'down':1}"
#define PAY "{'id':'c','label':'Checkout','group':'Shop','state':'down'}"
#define OUTAGE                                                                                              \
        "'incidents':[{'id':'i1','services':['c'],'since':'2026-11-17T13:09:00Z','confirmed':2,"            \
        "'locations':3,'outages':[{'service':'c','since':'2026-11-17T13:09:00Z'}],"                         \
        "'updates':[{'id':'u','at':'2026-11-17T13:27:00Z','status':'identified','text':'a <b>\\nc'}]}]"

/* Both arguments and all expected texts have ' instead of ". */
static char *file_of(const char *json, const char *path) {
        g_autofree char *text = g_strdelimit(g_strconcat("{", json, "}", NULL), "'", '"'), *error = NULL;
        _cleanup_(page_data_freep) PageData *data = NULL;
        g_autoptr(GPtrArray) files = NULL;
        const PageFile *file;

        (void) codec_decode_as(&page_data_type, text, strlen(text), CODEC_SHOWN, (void **) &data, &error);
        g_assert_cmpstr(error, ==, NULL);
        files = page_render(data);
        file = page_file_find(files, path);
        g_assert_nonnull(file);
        return g_strdelimit(g_strdup(g_bytes_get_data(file->bytes, NULL)), "\"", '\'');
}

/* A text that begins with "!" must be absent. */
static void expect_in(const char *json, const char *path, const char *const *texts) {
        g_autofree char *file = file_of(json, path);

        for (; *texts; texts++)
                if (**texts == '!' ? !!strstr(file, *texts + 1) : !strstr(file, *texts))
                        g_error("%s: expected %s in %s", path, *texts, file);
}
#define EXPECT(json, path, ...) expect_in(json, path, (const char *[]){ __VA_ARGS__, NULL })

static void test_states(void) {
        EXPECT(NOW, PAGE_INDEX, "<h1>No services are listed</h1>", "Shop &amp; Co",
                        "17 Nov 2026, 14:32 CET");
        EXPECT(NOW ",'services':[" WEB "]", PAGE_INDEX, "<h1>Website is operational</h1>", ">99.99%<",
                        ">100% observed<");
        EXPECT(NOW ",'services':[" WEB "]", PAGE_SUMMARY, "'indicator':'none'");
        EXPECT(NOW ",'services':[" WEB ",{'id':'b','label':'Blog'}]", PAGE_INDEX,
                        "<h1>Blog is not observed</h1>",
                        "1 of 2 services is operational, and 1 is not observed.", ">No data<");
        EXPECT(NOW ",'services':[" WEB ",{'id':'b','label':'Blog'}]", PAGE_SUMMARY, "'indicator':'minor'",
                        "!'name':'Blog'");
}

static void test_outage(void) {
        const char *json = NOW ",'services':[" WEB "," PAY "]," OUTAGE;

        EXPECT(json, PAGE_INDEX, "<h1>Checkout is down</h1>", "Down since 14:09 CET",
                        "Confirmed by 2 of 3 locations", "<b>Identified</b>", "a &lt;b&gt;\nc",
                        "<b>Detected</b>");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'major'", "'status':'partial_outage'",
                        "'status':'major_outage'", "'status':'identified','impact':'major'",
                        "'body':'a \\u003cb>\\nc'");
        EXPECT(json, PAGE_FEED, "<title>Checkout is down</title>", "<updated>2026-11-17T13:27:00Z</updated>",
                        "a &amp;lt;b&amp;gt;&lt;br&gt;c", "href='./#i-i1'");
        EXPECT(json, PAGE_BADGES "/checkout.svg", "<title>Checkout: Down</title>");
}

static void test_partial_recovery(void) {
        const char *json = NOW
                        ",'services':[" WEB "," PAY "],'incidents':[{'since':'2026-11-17T13:09:00Z',"
                        "'outages':[{'service':'c','since':'2026-11-17T13:09:00Z'},"
                        "{'service':'w','since':'2026-11-17T13:09:00Z','until':'2026-11-17T13:20:00Z'}]}]";

        EXPECT(json, PAGE_INDEX, ">Checkout is down</bdi>", ">Checkout and Website are down.<",
                        "14:20 CET</small><p dir='ltr'>Website is no longer down.<");
        EXPECT(json, PAGE_SUMMARY, "'status':'investigating','impact':'major'");
}

#define NOTED(outage, at)                                                                                   \
        NOW ",'services':[" WEB "],'incidents':[{'title':'Payments fail','since':'2026-11-17T13:00:00Z',"   \
            "'outages':[{'service':'w','since':'2026-11-17T13:00:00Z'," outage "}],"                        \
            "'updates':[{'at':'2026-11-17T" at ":00Z','status':'investigating','text':'On it'}]}]"

static void test_monitoring(void) {
        const char *json = NOTED("'until':'2026-11-17T13:20:00Z'", "13:10");

        EXPECT(json, PAGE_INDEX, "<h1>Website is operational</h1>", "Monitoring</p>", "Payments fail",
                        "!Open incident");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'none'", "'name':'Payments fail','status':'monitoring'");
        EXPECT(NOTED("'until':'2026-11-17T13:20:00Z'", "13:25"), PAGE_INDEX, "<h1>Payments fail</h1>");
        EXPECT(NOTED("'until':'2026-11-17T13:20:00Z','unobserved':true", "13:10"), PAGE_INDEX,
                        "<h1>Payments fail</h1>");
}

static void test_down_again(void) {
        const char *json = NOTED("'again':'2026-11-17T13:30:00Z'", "13:10");

        EXPECT(json, PAGE_INDEX, "Down since 14:30 CET", "Website is down again.");
        EXPECT(json, PAGE_FEED, "<published>2026-11-17T13:00:00Z</published><updated>2026-11-17T13:30:00Z");
}

static void test_relapse_follows_a_note_of_its_second(void) {
        g_autofree char *html = file_of(NOTED("'again':'2026-11-17T13:30:00Z'", "13:30"), PAGE_INDEX);
        const char *relapse = strstr(html, "is down again");

        g_assert_true(relapse && strstr(relapse, "On it"));
}

static void test_end_of_monitoring(void) {
        EXPECT(NOW ",'services':[" WEB
                   "],'incidents':[{'since':'2026-11-17T13:00:00Z','until':'2026-11-17T13:01:00Z',"
                   "'down':60,'at_least':true,'outages':[{'service':'w','since':'2026-11-17T13:00:00Z',"
                   "'until':'2026-11-17T13:01:00Z','unobserved':true}]}]",
                        PAGE_INDEX, ">Website was last seen down<", "down for at least 1 min",
                        "Website was still down when the monitoring stopped.", "!no longer down");
}

#define NEW_SERVICE "{'id':'n','days':[{'count':88},{'count':1,'down':5},{'count':1,'up':true}]}"

static void test_missing_data(void) {
        const char *young = NOW ",'recorded_since':'2026-11-16T10:00:00Z'";

        EXPECT(NOW, PAGE_INDEX, "No past incidents in the last 90 days.");
        EXPECT(young, PAGE_INDEX, "No past incidents since 16 Nov 2026.");
        EXPECT(NOW ",'services':[" NEW_SERVICE "," PAY "]", PAGE_INDEX, "<h2>Since 16 Nov</h2>");
        EXPECT(NOW ",'services':[" NEW_SERVICE ",{'id':'o','days':[{'count':90,'up':true}]}]", PAGE_INDEX,
                        "<h2>The last 90 days</h2>");
        EXPECT(young, PAGE_FEED, "<updated>2026-11-16T10:00:00Z</updated>");
        EXPECT(NOW ",'incomplete':true,'services':[{'state':'up'}]", PAGE_INDEX, "notes may be missing",
                        "!No past", "!<dd>none", "!<dd>0");
        EXPECT(NOW ",'omitted':1,'services':[" WEB "," WEB "]", PAGE_SUMMARY,
                        "'indicator':'minor','description':'1 service is not shown'");
}

static void test_waiting(void) {
        const char *json = NOW ",'services':[" WEB "," WEB ",{'id':'b','label':'Job','waiting':true}]";

        EXPECT(json, PAGE_SUMMARY, "'indicator':'none','description':'All services are operational'",
                        "!Job");
        EXPECT(json, PAGE_BADGES "/job.svg", "Job: No result yet");
}

static void test_equal_labels(void) {
        EXPECT(NOW ",'services':[{'id':'e','label':'Checkout','group':'Europe','state':'up'}," PAY
                   "]," OUTAGE,
                        PAGE_FEED, "<title>Checkout (Shop) is down</title>");
}

static void test_no_master(void) {
        const char *json =
                        NOW ",'unknown_since':'2026-11-17T13:30:00Z','services':[" WEB "," PAY "]," OUTAGE;

        EXPECT(json, PAGE_INDEX, "<h1>Status unknown since 17 Nov 2026, 14:30 CET</h1>", "!Operational",
                        "!Confirmed", "!Down since");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'minor'", "!operational", "!major_outage");
        EXPECT(json, PAGE_BADGES "/website.svg", "Website: Not observed");
}

static void test_bars(void) {
        EXPECT(NOW ",'services':[{'days':[{'count':84},{'count':1,'blind':86400},"
                   "{'count':1,'maintenance':86400},{'count':1,'up':true,'down':3600},{'count':1,'down':5},"
                   "{'count':1,'up':true},{'count':1,'up':true,'down':3599,'blind':60}]}]",
                        PAGE_INDEX, "<span>20 Aug</span>",
                        "<i class='n'></i><i class='b' title='12 Nov: not observed 24 h'></i>"
                        "<i class='w m' title='13 Nov: maintenance 24 h'></i>"
                        "<i class='d' title='14 Nov: down 1 h'></i><i class='d' title='15 Nov: down 5 "
                        "s'></i>"
                        "<i></i><i class='p s' title='17 Nov: down 59 min 59 s, not observed 1 min'></i>"
                        "</span>");
}

static void test_durations(void) {
        EXPECT(NOW ",'incidents':[{'until':'2026-11-17T13:00:00Z','down':113},"
                   "{'until':'2026-11-17T13:00:00Z','down':120},{'until':'2026-11-17T13:00:00Z','down':3713}"
                   "]",
                        PAGE_INDEX, ">down for 1 min 53 s<", ">down for 2 min<", ">down for 1 h 1 min<");
}

/* The hours begin at 10:00, 11:00 and 13:00 UTC. */
static void test_plot(void) {
        EXPECT(NOW ",'services':[{'hours':[{'at':1794909600000000,'average':100000},"
                   "{'at':1794913200000000,'average':200000},{'at':1794920400000000,'average':300000}]}]",
                        PAGE_INDEX, "average 200 ms", "<span>340 ms</span>",
                        "<path d='M440 71 445 71 455 42H460' ", "<path d='M470 12 475 12H480' ",
                        "<span>16 Nov, 15:00</span><span>17 Nov, 14:32</span>");
        EXPECT(NOW ",'services':[{'id':'c','hours':[{'at':1794920400000000,'average':1}]}]," OUTAGE,
                        PAGE_INDEX, "<rect x='472' width='8' ");
}

/* A note that was written days later does not tell when the outage ended. */
static void test_past_incident(void) {
        EXPECT(NOW ",'services':[{'id':'c','label':'שרת'}],'incidents':[{'id':'i1','down':259200,"
                   "'since':'2026-11-01T10:00:00Z','until':'2026-11-09T10:00:00Z',"
                   "'outages':[{'service':'c','since':'2026-11-01T10:00:00Z','until':'2026-11-04T10:00:00Z'}"
                   "],"
                   "'updates':[{'id':'u','at':'2026-11-09T10:00:00Z','status':'resolved','text':'תודה'}]}]",
                        PAGE_INDEX, "<bdi dir='ltr'>שרת was down</bdi>", "down for 3 d<",
                        "<p dir='auto'>תודה</p>",
                        "<b>Ended</b> <small>4 Nov, 11:00 CET</small><p dir='ltr'>");
}

static void test_maintenance(void) {
        const char *json =
                        NOW ",'url':'https://example.org/s','services':[" WEB "],'maintenance':[{'id':'m1',"
                            "'services':['w'],'text':'Upgrade','announced':'2026-11-01T00:00:00Z',"
                            "'from':'2027-03-28T00:30:00Z','until':'2027-03-28T01:30:00Z'}]";

        EXPECT(json, PAGE_INDEX, "Planned maintenance", "Sun 28 Mar 2027, 01:30 CET to 03:30 CEST");
        EXPECT(json, PAGE_SUMMARY, "'status':'scheduled'", "'scheduled_until':'2027-03-28T01:30:00Z'");
        EXPECT(json, PAGE_FEED, "Maintenance: Website", "href='https://example.org/s/#m-m1'");
}

static void test_badge_names(void) {
        const char *json = "'services':[{'label':'Shop API (EU)'},{'label':'../shop api eu'},"
                           "{'label':'Почта'},{'label':'***'}]";

        EXPECT(json, PAGE_BADGES "/shop-api-eu.svg", "Shop API (EU)");
        EXPECT(json, PAGE_BADGES "/shop-api-eu-2.svg", "../shop api eu");
        EXPECT(json, PAGE_BADGES "/почта.svg", "Почта");
        EXPECT(json, PAGE_BADGES "/service.svg", "***");
}

static void test_one_location_confirms_nothing(void) {
        EXPECT(NOW ",'services':[" PAY
                   "],'incidents':[{'id':'i','confirmed':1,'locations':1,'outages':[{'service':'c'}]}]",
                        PAGE_INDEX, "Down since", "!Confirmed by");
}

#define FIVE_SERVICES                                                                                       \
        "{'id':'1','label':'A'},{'id':'2','label':'B'},{'id':'3','label':'C'},{'id':'4'},{'id':'5'}"
#define WORK_ON_FIVE "'maintenance':[{'id':'m','services':['1','2','3','4','5']}]"

static void test_maintenance_of_everything(void) {
        const char *json = NOW ",'services':[" FIVE_SERVICES "]," WORK_ON_FIVE;

        EXPECT(json, PAGE_INDEX, "<h2>All services</h2>");
        EXPECT(json, PAGE_FEED, "Maintenance: All services");
        EXPECT(NOW ",'services':[" FIVE_SERVICES "," WEB "]," WORK_ON_FIVE, PAGE_INDEX,
                        "<h2>A, B, C and 2 more</h2>");
}

static void test_reload(void) {
        const char *json = NOW ",'services':[" WEB "]";

        EXPECT(json, PAGE_INDEX, "<meta http-equiv='refresh' content='60; url=index.html'>",
                        "<nav><a href='still.html'>", "!<noscript", "; script-src 'sha256-", "<script>");
        EXPECT(json, PAGE_INDEX, "Stop reloading</a></nav></header>", ">JSON</a></p></footer>");
        EXPECT(json, PAGE_STILL, "!refresh", "!script", "<nav><a href='index.html'>",
                        "<h1>Website is operational</h1>");
}

/* expected: with [ and ] around the text of each link. */
static void expect_links(const char *text, const char *expected) {
        g_autofree char *json = g_strdup_printf("'description':'%s'", text),
                        *file = file_of(json, PAGE_INDEX);
        g_autoptr(GRegex) link = g_regex_new("<a dir='auto' href='[^']*'>([^<]*)</a>", 0, 0, NULL);
        g_autofree char *marked = g_regex_replace(link, file, -1, 0, "[\\1]", 0, NULL);
        const char *start = strchr(strstr(marked, "<p class='about'"), '>') + 1;
        g_autofree char *found = g_strndup(start, (size_t) (strstr(start, "</p>") - start));

        g_assert_cmpstr(found, ==, expected);
}

static void test_links_in_text(void) {
        expect_links("See https://a.example/x?y=1&z=2.", "See [https://a.example/x?y=1&amp;z=2].");
        expect_links("(HTTP://a.example/b_(c)), mailto:a@b.example!",
                        "([HTTP://a.example/b_(c)]), [mailto:a@b.example]!");
        expect_links("<http://[::1]:80/>\\nhttp://b", "&lt;[http://[::1]:80/]&gt;\n[http://b]");
        expect_links("见https://例え.jp/状態。«http://a.example»",
                        "见[https://例え.jp/状態]。«[http://a.example]»");
        expect_links("http://a\\u0022onclick=x", "[http://a]&quot;onclick=x");
        expect_links("javascript:x() ftp://a data:,a www.a.example a@b.example",
                        "javascript:x() ftp://a data:,a www.a.example a@b.example");
        expect_links("http:// https://... http://[ xhttp://a mailto:me http:",
                        "http:// https://... http://[ xhttp://a mailto:me http:");
}

static void test_where_links_are(void) {
        const char *json = NOW ",'services':[{'id':'w','label':'http://label'}],"
                               "'links':[{'text':'<Help>','url':'https://a.example/?a|b&c'},"
                               "{'text':'Bad','url':'javascript:x()'}],"
                               "'incidents':[{'title':'http://title','outages':[{'service':'w'}],"
                               "'updates':[{'text':'http://note'}]}],'maintenance':[{'text':'http://work'}]";

        EXPECT(json, PAGE_INDEX, "href='https://a.example/?a%7Cb&amp;c'>&lt;Help&gt;</a>", "!javascript",
                        "!Bad", "href='http://note'", "href='http://work'", "!href='http://label",
                        "!href='http://title");
        EXPECT(json, PAGE_FEED, "href=&quot;http://note&quot;", "href=&quot;http://work&quot;",
                        "!href=&quot;http://label");
}

#define TWO NOW ",'services':[" WEB ",{'id':'s','label':'Search','group':'Shop','state':'up'}]"
#define THREAD(impact, more)                                                                                \
        "{'id':'" impact "','since':'2026-11-17T13:00:00Z'," more                                           \
        "'updates':[{'at':'2026-11-17T13:00:00Z','status':'investigating','impact':'" impact                \
        "','text':'Hello'}]}"
#define OF_SEARCH "'services':['s'],"
#define SLOW_SEARCH OF_SEARCH "'degraded':['s'],"
#define BROKEN_SEARCH OF_SEARCH "'disrupted':['s'],"

static void test_notice(void) {
        const char *json = TWO ",'incidents':[" THREAD("none", "") "]";

        EXPECT(json, PAGE_INDEX, "<h1>All services are operational</h1>", "hero is-up", "Notice</p>",
                        "Hello", "!Investigating", "!disruption", "!Open incident");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'none'", "'impact':'none'", "!degraded_performance");
        EXPECT(json, PAGE_FEED, "<title>Notice</title>");
        EXPECT(json, PAGE_BADGE, "Co: Operational");
        EXPECT(TWO ",'incidents':[" THREAD("none", "'until':'2026-11-17T13:10:00Z',") "]", PAGE_INDEX,
                        "<small>notice</small>");
}

static void test_degraded(void) {
        const char *json = TWO ",'incidents':[" THREAD("none", "") "," THREAD("minor", SLOW_SEARCH) "]";

        EXPECT(json, PAGE_INDEX, "<h1>Degraded performance of Search</h1>", "hero is-slow",
                        "1 of 2 services is operational, and 1 is degraded.");
        EXPECT(json, PAGE_STATUS, "'indicator':'minor'");
        EXPECT(json, PAGE_COMPONENTS, "'status':'degraded_performance','group':false",
                        "'status':'operational'", "'status':'degraded_performance'}");
        EXPECT(json, PAGE_BADGES "/search.svg", "Search: Degraded");
        EXPECT(json, PAGE_BADGE, "Co: Degraded");
        /* A note does not improve on what the checks say. */
        EXPECT(NOW ",'services':[" PAY
                   ",{'id':'b'}],'incidents':[" THREAD("minor", "'degraded':['c','b'],") "]",
                        PAGE_SUMMARY, "'description':'Checkout is down'", "'major_outage'",
                        "!degraded_performance");
}

#define FLAKY "{'id':'s','label':'Search','group':'Shop','state':'up','degraded':true,'up':5}"

static void test_unstable(void) {
        const char *json = NOW ",'services':[" WEB "," FLAKY "]";

        EXPECT(json, PAGE_INDEX, "<h1>Search is degraded</h1>", "hero is-slow", ">100%<",
                        "1 of 2 services is operational, and 1 is degraded.", "!card open");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'minor'", "'status':'degraded_performance','group':false",
                        "'status':'degraded_performance'}", "'incidents':[]");
        EXPECT(json, PAGE_FEED, "!<entry>");
        EXPECT(json, PAGE_BADGES "/search.svg", "Search: Degraded");
        EXPECT(json, PAGE_BADGE, "Co: Degraded");
        /* Known trouble goes before doubt and planned work. */
        EXPECT(NOW ",'services':[{'id':'b'},{'id':'m','state':'maintenance'}," FLAKY "]", PAGE_STATUS,
                        "'description':'Search is degraded'");
        EXPECT(NOW ",'unknown_since':'2026-11-17T13:00:00Z','services':[" FLAKY "]", PAGE_INDEX,
                        "!Degraded</span>", "<h1>Status unknown");
        EXPECT(NOW ",'services':[{'id':'s','state':'up','up':5000,'unstable':960,'days':[{'count':1,'up':"
                   "true,'unstable':960}]}]",
                        PAGE_INDEX, "<i class='u a' title='", ": degraded 16 min'",
                        "<dt>Degraded</dt><dd>16 min</dd>", ">100%<");
}

static void test_disruption(void) {
        const char *json = TWO
                        ",'incidents':[" THREAD("minor", SLOW_SEARCH) "," THREAD("major", BROKEN_SEARCH) "]";

        EXPECT(json, PAGE_INDEX, "<h1>Problems with Search</h1>", "hero is-down", "and 1 is disrupted.");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'major'", "'status':'partial_outage','group':false");
        EXPECT(TWO ",'incidents':[" THREAD("newer", OF_SEARCH) "]", PAGE_STATUS, "'indicator':'major'");
        EXPECT(TWO ",'incidents':[" THREAD("", OF_SEARCH) "]", PAGE_SUMMARY, "'indicator':'minor'",
                        "'impact':'minor'", "!partial_outage");
}

static void test_outage_after_an_impact(void) {
        const char *json = NOW ",'services':[" WEB "],'incidents':[{'services':['w'],'disrupted':['w'],"
                               "'outages':[{'service':'w',"
                               "'since':'2026-11-17T13:10:00Z','until':'2026-11-17T13:10:03Z'}],'updates':["
                               "{'at':'2026-11-17T13:00:00Z','status':'identified','impact':'major'}]}]";

        EXPECT(json, PAGE_INDEX, "<h1>Problems with Website</h1>", "Open incident", "!Monitoring</p>");
        EXPECT(json, PAGE_SUMMARY, "'indicator':'major'", "!'status':'monitoring'");
        EXPECT(json, PAGE_BADGES "/website.svg", "Website: Disrupted");
}

#define ENDED(more)                                                                                         \
        NOW ",'services':[" WEB                                                                             \
            "],'incidents':[{'since':'2026-11-17T13:00:00Z','until':'2026-11-17T13:01:00Z','outages':[{'"   \
            "service':'w','since':'2026-11-17T13:00:00Z','until':'2026-11-17T13:01:00Z'" more "}]}]"

static void test_statuspage(void) {
        const char *json = ENDED("") ",'recorded_since':'2026-11-01T00:00:00Z'";

        EXPECT(json, PAGE_STATUS, "{'page':{'id':'p',", "'url':''", "'indicator':'none'", "!components");
        EXPECT(json, PAGE_COMPONENTS, "'created_at':'2026-11-01T00:00:00Z'", "!_at':null", "!incomplete");
        EXPECT(json, PAGE_INCIDENTS, "'resolved_at':'2026-11-17T13:01:00Z'",
                        "'status':'resolved','impact':'major'", "'shortlink':''", "!incomplete");
        EXPECT(json, PAGE_UNRESOLVED, "'incidents':[]}");
        EXPECT(ENDED(",'unobserved':true"), PAGE_INCIDENTS, "'resolved_at':null", "!'resolved'");
        EXPECT(NOW ",'incomplete':true", PAGE_INCIDENTS, "'incomplete':true");
        EXPECT(NOW ",'services':[{}]", PAGE_COMPONENTS, "'components':[]", "'incomplete':true");
}

static void test_availability_badge(void) {
        const char *path = PAGE_BADGES "/a" PAGE_AVAILABILITY_SUFFIX;

        EXPECT("'services':[{'label':'A','up':999999,'down':1}]", path, "A availability: 99.99%<",
                        "#086f61");
        EXPECT("'services':[{'label':'A','up':9,'down':1}]", path, ": 90.00%<", "!#086f61");
        EXPECT("'services':[{'label':'A','up':1,'blind':1}]", path, ": 100% (50.00% observed)<", "!#086f61");
        EXPECT("'services':[{'label':'A','blind':1}]", path, ": No data<");
        EXPECT("'unknown_since':'2026-11-17T13:30:00Z','services':[{'label':'A','up':1}]", path,
                        ": Unknown<");
}

static void test_page_badge(void) {
        EXPECT("'services':[" WEB "," PAY "]", PAGE_BADGE, "Status: Disrupted");
        EXPECT("'services':[" PAY "]", PAGE_BADGE, "Status: Down");
        EXPECT("'services':[" WEB ",{}]", PAGE_BADGE, "Status: Partly observed");
        EXPECT("'services':[{'waiting':true}]", PAGE_BADGE, "Status: No result yet");
        EXPECT("'unknown_since':'2026-11-17T13:30:00Z','services':[" WEB "]", PAGE_BADGE,
                        "Status: Not observed");
}

static void test_after(void) {
        EXPECT(NOW ",'after':'1m30s','services':[" WEB "]", PAGE_INDEX,
                        "Outages shorter than 1 min 30 s are not listed", "Outages in 90 days");
        EXPECT(NOW ",'after':'1h30s'", PAGE_INDEX, "Outages shorter than 1 h 30 s are not listed");
        EXPECT(NOW, PAGE_INDEX, "!not listed");
}

static void test_blocked_css(void) {
        static const char *const cases[][2] = {
                { "@IMPORT 'a.css';", "@import" },
                { "@font-face { src: url(data:font/woff2;base64,AA) }", "font file" },
                { "a { content: '\\''; background: URL( \"logo.png\") }", "image file" },
                { "a { background: image-set('a.png' 1x) }", "image file" },
                { "@font-face { src: local(A) } a { background: url('data:image/png,url(a)'); fill: url(#a) "
                  "}",
                                NULL },
                { "/* @import url(a) */ @namespace url(http://a); a { content: \"url(a)\" }", NULL },
                { "/* url(a)", NULL },
                { "a { content: 'url(a)\\", NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *warning = page_css_warning("p", cases[i][0]);

                if (cases[i][1] ? !strstr(warning ?: "", cases[i][1]) : !!warning)
                        g_error("%s: %s", cases[i][0], warning ?: "no warning");
        }
}

static void test_noindex(void) {
        EXPECT(NOW, PAGE_INDEX, "!robots");
        EXPECT(NOW ",'noindex':true", PAGE_INDEX, "<meta name='robots' content='noindex'>");
        EXPECT(NOW ",'noindex':true", PAGE_STILL, "<meta name='robots' content='noindex'>");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/page/files/states", test_states);
        g_test_add_func("/page/files/outage", test_outage);
        g_test_add_func("/page/files/partial-recovery", test_partial_recovery);
        g_test_add_func("/page/files/monitoring", test_monitoring);
        g_test_add_func("/page/files/outage-after-an-impact", test_outage_after_an_impact);
        g_test_add_func("/page/files/down-again", test_down_again);
        g_test_add_func("/page/files/end-of-monitoring", test_end_of_monitoring);
        g_test_add_func("/page/files/missing-data", test_missing_data);
        g_test_add_func("/page/files/waiting", test_waiting);
        g_test_add_func("/page/files/equal-labels", test_equal_labels);
        g_test_add_func("/page/files/no-master", test_no_master);
        g_test_add_func("/page/files/bars", test_bars);
        g_test_add_func("/page/files/durations", test_durations);
        g_test_add_func("/page/files/plot", test_plot);
        g_test_add_func("/page/files/past-incident", test_past_incident);
        g_test_add_func("/page/files/maintenance", test_maintenance);
        g_test_add_func("/page/files/badge-names", test_badge_names);
        g_test_add_func("/page/files/reload", test_reload);
        g_test_add_func("/page/files/one-location", test_one_location_confirms_nothing);
        g_test_add_func("/page/files/maintenance-of-everything", test_maintenance_of_everything);
        g_test_add_func("/page/files/links-in-text", test_links_in_text);
        g_test_add_func("/page/files/where-links-are", test_where_links_are);
        g_test_add_func("/page/files/notice", test_notice);
        g_test_add_func("/page/files/degraded", test_degraded);
        g_test_add_func("/page/files/unstable", test_unstable);
        g_test_add_func("/page/files/disruption", test_disruption);
        g_test_add_func("/page/files/statuspage", test_statuspage);
        g_test_add_func("/page/files/availability-badge", test_availability_badge);
        g_test_add_func("/page/files/page-badge", test_page_badge);
        g_test_add_func("/page/files/after", test_after);
        g_test_add_func("/page/files/blocked-css", test_blocked_css);
        g_test_add_func("/page/files/noindex", test_noindex);
        g_test_add_func("/page/files/relapse-and-note", test_relapse_follows_a_note_of_its_second);
        return g_test_run();
}
