/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/token-guess.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#define TOKEN_MIN_BYTES 8
/* Hexadecimal digits, long runs that are no words, or letters with a long number that is no year. German
 * compounds with "sch" have many consonants in a row. */
#define RANDOM                                                                                              \
        "(?i:[0-9a-f]{12})|[a-z]{28}|[A-Z0-9]{16}|(?=[a-z0-9]{16})[a-z]*[0-9]+[a-z]|"                       \
        "(?=[a-z]{14})(?![a-z]*sch)[a-z]*[b-df-hj-np-tv-xz]{6}|[A-Za-z]{2}(?!19|20)[0-9]{4}"
/* A number, a size such as 1920x1080, or a word. */
#define PIECE "[0-9]+(?:x[0-9]+)?|[A-Z]?[a-z]+|[A-Z]+(?![a-z])"

/* What is long enough to be a generated token: letters and digits, and the same with base64's other
 * signs. */
#define LONG_RUN "[0-9A-Za-z]{16,}"
#define LONG_STRETCH "[0-9A-Za-z_+-]{16,}"
#define GROUP_MIN_BYTES 4

/* The following are tenths of a bit. */
#define MARGIN 80
#define COST_OF_LETTER 47 /* one of 26 */
#define COST_OF_DIGIT 33
#define COST_OF_SIGN 10
#define COST_OF_BREAK 40       /* between two pieces */
#define COST_OF_MIXED_BREAK 75 /* the same in a text with both cases, where a piece can begin in more ways */
#define COST_OF_ABBREVIATION 30 /* in addition to its letters */
#define COST_OF_COMMON_WORD 70

/* These are far more frequent than their letters suggest. Without them, "news-from-your-city" would read
 * like the groups of a token. */
static const char common_words[] = " about after also back been best could from have here into just know "
                                   "like make more most much near "
                                   "next only other over some than that their them then there they this "
                                   "what when where which will with "
                                   "work would year your ";

/* How surprising the letters a to z are in a word, in bits from 1 to 9. Each row is for one preceding
 * letter. Its right half applies if a vowel comes before that letter. For example, "u" costs 1 after "q".
 * The figures were counted in the messages of Debian's programs in 16 languages. */
static const char first_letter_bits[] = "45444556475545548434556986";
static const char *const letter_bits[] = {
        "65446757575343859343567877 85539869785243969343679995", /* a */
        "39992889399478399477499958 45682878358266579445499969", /* b */
        "39873992479489279466599976 39593992373798499673599975", /* c */
        "37881898298686379557587977 38752979377665369557478976", /* d */
        "57446657576452868234768587 85546655775453869234777896", /* e */
        "39763699289478269456499989 57973368298698499554599958", /* f */
        "37761877497486469345489988 48982945387563499455499969", /* g */
        "28872896399576389564587969 39953997455255399394579979", /* h */
        "46454559776452468544859796 76445857995362999443959999", /* i */
        "27972999498979369959399999 29952789495474489745578996", /* j */
        "37772869397586269555489969 37793997494486399533479988", /* k */
        "29872889299798399966499859 37743668386366479854569969", /* l */
        "27872899398777369856499889 34872889398646439867599989", /* m */
        "28882979399778389866499949 47434538485785589843669967", /* n */
        "75446658685443649345555896 98869689895561969454587999", /* o */
        "29783777497488399267499989 38662676498486439453589969", /* p */
        "99968999999387999795194989 99999999999999799998199999", /* q */
        "39781899399898389988499966 36543657385645579543567966", /* r */
        "48482775395577448763477955 48483875395677558832588976", /* s */
        "29872886398788479357498959 39682885296677389553488956", /* t */
        "55563668466343649344779886 85555469796553959332967696", /* u */
        "29881899399777389778799959 28881999399995499677689969", /* v */
        "29762975299799379469697937 29763898396593499648799949", /* w */
        "45555456395648648563788395 47483898399799629792689769", /* x */
        "46365666565534539634775966 35753759398575359533586989", /* y */
        "27762979497664489785485949 27752978397674469967585955", /* z */
};

static bool matches(const char *pattern, const char *text) {
        return g_regex_match_simple(pattern, text, G_REGEX_RAW, 0);
}

/* The matches are at the odd positions, and the texts between them at the even ones. */
static char **split_at(const char *pattern, const char *text) {
        g_autofree char *group = g_strconcat("(", pattern, ")", NULL);

        return g_regex_split_simple(group, text, G_REGEX_RAW, 0);
}

/* ---- long texts must be words ---- */

static int word_cost(const char *piece) {
        g_autofree char *word = g_ascii_strdown(piece, -1), *spaced = g_strconcat(" ", word, " ", NULL);
        const int n = (int) strlen(word);
        int bits;

        assert(n > 0 && word[strspn(word, G_CSET_a_2_z)] == '\0'); /* each letter is an index */

        bits = first_letter_bits[word[0] - 'a'] - '0';
        if (strstr(common_words, spaced))
                return COST_OF_COMMON_WORD;
        for (int i = 1; i < n; i++) {
                const size_t half = i >= 2 && strchr("aeiouy", word[i - 2]) ? sizeof first_letter_bits : 0;

                bits += letter_bits[word[i - 1] - 'a'][half + (size_t) (word[i] - 'a')] - '0';
        }
        return MIN(10 * bits, COST_OF_ABBREVIATION + n * COST_OF_LETTER);
}

static int count_cases(const char *text) {
        return !!strpbrk(text, G_CSET_a_2_z) + !!strpbrk(text, G_CSET_A_2_Z);
}

static int cost_as_words(const char *text) {
        const int cost_of_break = count_cases(text) == 2 ? COST_OF_MIXED_BREAK : COST_OF_BREAK;
        g_auto(GStrv) pieces = split_at(PIECE, text);
        int cost = -cost_of_break;

        for (char **piece = pieces; *piece; piece++)
                if (g_ascii_isalpha(**piece))
                        cost += cost_of_break + word_cost(*piece);
                else if (g_ascii_isdigit(**piece))
                        cost += cost_of_break + (int) strlen(*piece) * COST_OF_DIGIT;
                else
                        cost += (int) strlen(*piece) * COST_OF_SIGN;
        return cost;
}

/* Each character is one of the smallest usual alphabet that has them all. */
static int cost_as_token(const char *text) {
        static const int costs[3][2] = { { 33, 33 }, { 47, 50 }, { 57, 59 } }; /* by cases, and by digits */
        const bool has_digit = strpbrk(text, G_CSET_DIGITS);

        return (int) strlen(text) * (strpbrk(text, "_+-") ? 60 : costs[count_cases(text)][has_digit]);
}

/* Hyphens at equal distances only make a token easier to read: "abcd-efgh-ijkl-mnop". */
static bool are_groups_of_token(char **groups) {
        bool is_grouped = g_strv_length(groups) >= 3 && strlen(groups[0]) >= GROUP_MIN_BYTES;

        for (char **group = groups; *group; group++)
                is_grouped = is_grouped && strlen(*group) == strlen(groups[0]);
        return is_grouped;
}

/* Compares how many bits it takes to write the text as words, and as a random token. Words must win by
 * MARGIN. Sixteen small letters take 75 bits as a token. As words, real ones take about 55 bits, and
 * random ones over 90. Fewer than 1 in 1,000 tokens pass by chance. */
static bool is_plainly_words(const char *text) {
        g_auto(GStrv) groups = g_strsplit(text, "-", -1);
        g_autofree char *joined = g_strjoinv("", groups);
        int cost = MARGIN;

        if (!are_groups_of_token(groups))
                return cost + cost_as_words(text) <= cost_as_token(text);
        for (char **group = groups; *group; group++)
                cost += cost_as_words(*group);
        return cost <= cost_as_token(joined);
}

static bool are_plainly_words(const char *pattern, const char *text) {
        g_auto(GStrv) parts = split_at(pattern, text);

        for (size_t i = 0; parts[i]; i++)
                if (i % 2 == 1 && !is_plainly_words(parts[i]))
                        return false;
        return true;
}

/* ---- any text may show signs of a token ---- */

/* Each number or scrap of letters counts for a token, and each long word against it. So "Ab12cd34" has 4,
 * and "v1alpha1" has 2. */
static int oddness(const char *run) {
        g_auto(GStrv) pieces = split_at(PIECE, run);
        int sum = 0;

        for (char **piece = pieces; *piece; piece++)
                if (strlen(*piece) < 3 || !strpbrk(*piece, "aeiouyAEIOUY"))
                        sum += **piece != '\0';
                else
                        sum -= strlen(*piece) >= 5;
        return sum;
}

bool looks_like_token(const char *segment) {
        g_auto(GStrv) parts = g_regex_split_simple("%[0-9A-Fa-f]{2}", segment, G_REGEX_RAW, 0);
        g_autofree char *text = g_strjoinv("-", parts);
        g_auto(GStrv) runs = g_regex_split_simple("[^0-9A-Za-z]+", text, G_REGEX_RAW, 0);

        for (char **run = runs; *run && strlen(text) >= TOKEN_MIN_BYTES; run++)
                if (matches(RANDOM, *run) || oddness(*run) >= (strlen(*run) >= TOKEN_MIN_BYTES ? 3 : 4))
                        return true;
        return !are_plainly_words(LONG_RUN, text) || !are_plainly_words(LONG_STRETCH, text);
}
