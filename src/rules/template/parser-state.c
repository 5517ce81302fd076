/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/parser-state.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "template/errors.h"
#include "template/quote.h"
#include "template/rune.h"

enum { SHOWN_BYTES = 10 }; /* of a token in an error */

/* ---- tokens ---- */

static int fail_limit(Parser *parser, Token token, char *text_consumed);

/* After the token limit, returns only a token that no rule accepts. */
Token parser_peek(Parser *parser) {
        if (parser->n_ahead > 0)
                return parser->ahead[0];
        parser->ahead[0] = lexer_next(&parser->lexer);
        parser->n_ahead = 1;
        if (++parser->n_tokens > TEMPLATE_TOKENS_MAX) {
                (void) fail_limit(parser, parser->ahead[0],
                                g_strdup_printf("has more than %d tokens", TEMPLATE_TOKENS_MAX));
                parser->ahead[0].kind = TOKEN_ERROR;
        }
        return parser->ahead[0];
}

Token parser_next(Parser *parser) {
        Token token = parser_peek(parser);

        parser->n_ahead--;
        memmove(parser->ahead, parser->ahead + 1, parser->n_ahead * sizeof(Token));
        return token;
}

void parser_put_back(Parser *parser, Token token) {
        assert(parser->n_ahead < LOOK_AHEAD);

        memmove(parser->ahead + 1, parser->ahead, parser->n_ahead * sizeof(Token));
        parser->ahead[0] = token;
        parser->n_ahead++;
}

Token parser_peek_non_space(Parser *parser) {
        while (parser_peek(parser).kind == TOKEN_SPACE)
                (void) parser_next(parser);
        return parser_peek(parser);
}

Token parser_next_non_space(Parser *parser) {
        (void) parser_peek_non_space(parser);
        return parser_next(parser);
}

Bytes parser_bytes_of(const Parser *parser, Token token) {
        return (Bytes){ parser->template->text + token.start, token.n };
}

/* ---- errors ---- */

/* Keeps the first error. */
static int fail_with(Parser *parser, TemplateFault fault, size_t start, size_t n, char *text_consumed) {
        if (parser->error)
                g_free(text_consumed);
        else
                parser->error = error_new(parser->template, fault, start, n, text_consumed);
        return parser->error->fault == TEMPLATE_LIMIT ? -E2BIG : -EINVAL;
}

static int parser_fail(Parser *parser, size_t start, size_t n, char *text_consumed) {
        return fail_with(parser, TEMPLATE_SYNTAX, start, n, text_consumed);
}

static int fail_limit(Parser *parser, Token token, char *text_consumed) {
        return fail_with(parser, TEMPLATE_LIMIT, token.start, token.n, text_consumed);
}

int parser_fail_at(Parser *parser, Token token, const char *format, ...) {
        va_list arguments;
        char *text;

        va_start(arguments, format);
        text = g_strdup_vprintf(format, arguments);
        va_end(arguments);
        return parser_fail(parser, token.start, token.n, text);
}

int parser_fail_deep(Parser *parser, Token token) {
        return fail_limit(parser, token,
                        g_strdup_printf("nested more than %d levels deep", TEMPLATE_DEPTH_MAX));
}

static char *describe(const Parser *parser, Token token) {
        g_autofree char *quoted = NULL;

        if (token.kind == TOKEN_EOF)
                return g_strdup("EOF");
        if (token.kind > _TOKEN_KEYWORDS)
                return g_strdup_printf("<%.*s>", (int) token.n, parser->template->text + token.start);
        quoted = quote_text(parser->template->text + token.start, MIN(token.n, SHOWN_BYTES));
        return g_strdup_printf("%s%s", quoted, token.n > SHOWN_BYTES ? "..." : "");
}

/* Prefers the lexer's error, which is more specific. */
int parser_unexpected(Parser *parser, Token token, const char *context) {
        g_autofree char *what = NULL;

        if (token.kind == TOKEN_ERROR)
                return parser_fail(parser, token.start, token.n, g_strdup(parser->lexer.error));
        what = describe(parser, token);
        return parser_fail_at(parser, token, "unexpected %s in %s", what, context);
}

int parser_expect(Parser *parser, TokenKind kind, const char *context) {
        Token token = parser_next_non_space(parser);

        return token.kind == kind ? 0 : parser_unexpected(parser, token, context);
}

/* ---- nodes ---- */

Node *parser_node_new(Parser *parser, NodeKind kind, Token token) {
        Node *node = arena_take(parser->template->arena, sizeof(Node));

        node->kind = kind;
        node->start = (uint32_t) token.start;
        node->n = (uint32_t) token.n;
        return node;
}

int parser_unquote_token(Parser *parser, Token token, Bytes *ret) {
        Bytes literal = parser_bytes_of(parser, token);

        if (unquote(parser->template->arena, literal.bytes, literal.n, &ret->bytes, &ret->n) < 0)
                return parser_fail_at(parser, token, "invalid syntax");
        return 0;
}
