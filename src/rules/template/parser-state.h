/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to parser*.c: the token stream and the first error. Functions that fail return -errno. */

#include "template/lexer.h"
#include "template/template.h"
#include "template/tree.h"

enum { LOOK_AHEAD = 4 };

typedef struct Parser {
        Template *template;
        Lexer lexer;
        Token ahead[LOOK_AHEAD]; /* put back, the next one first */
        unsigned n_ahead;
        GArray *variables;      /* of Bytes: the variables in scope */
        GPtrArray *invocations; /* all of them, to be bound when all definitions are known */
        unsigned n_ranges;      /* enclosing ranges in this definition */
        unsigned n_tokens;
        unsigned depth;
        TemplateError *error;
} Parser;

Token parser_peek(Parser *parser);
Token parser_next(Parser *parser);
void parser_put_back(Parser *parser, Token token);
Token parser_peek_non_space(Parser *parser);
Token parser_next_non_space(Parser *parser);
Bytes parser_bytes_of(const Parser *parser, Token token);
int parser_fail_at(Parser *parser, Token token, const char *format, ...) G_GNUC_PRINTF(3, 4);
int parser_fail_deep(Parser *parser, Token token);
int parser_unexpected(Parser *parser, Token token, const char *context);
int parser_expect(Parser *parser, TokenKind kind, const char *context);
Node *parser_node_new(Parser *parser, NodeKind kind, Token token);
int parser_unquote_token(Parser *parser, Token token, Bytes *ret);
