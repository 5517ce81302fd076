/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/parser-pipeline.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "template/functions.h"
#include "template/quote.h"

/* Extends the node to its last token. */
static void reach_to(Node *node, size_t end) {
        if (end > node->start)
                node->n = (uint32_t) (end - node->start);
}

static bool is_declared(const Parser *parser, Bytes name) {
        for (unsigned i = 0; i < parser->variables->len; i++)
                if (bytes_equal(g_array_index(parser->variables, Bytes, i), name))
                        return true;
        return bytes_equal(name, (Bytes){ "$", 1 });
}

/* ---- operands ---- */

static int fail_number(Parser *parser, Token token, NumberFault fault) {
        Bytes text = parser_bytes_of(parser, token);
        g_autofree char *quoted = quote_text(text.bytes, text.n);

        switch (fault) {
        case NUMBER_OVERFLOW:
                return parser_fail_at(parser, token, "integer overflow: %s", quoted);
        case NUMBER_COMPLEX_SYNTAX:
                return parser_fail_at(parser, token, "syntax error scanning complex number");
        case NUMBER_QUOTING:
                return parser_fail_at(parser, token, "invalid syntax");
        case NUMBER_MALFORMED_CHARACTER:
                return parser_fail_at(parser, token, "malformed character constant: %.*s", (int) text.n,
                                text.bytes);
        default:
                return parser_fail_at(parser, token, "illegal number syntax: %s", quoted);
        }
}

static int parse_number(Parser *parser, Token token, Node **ret) {
        Bytes text = parser_bytes_of(parser, token);
        Node *node = parser_node_new(parser, NODE_NUMBER, token);
        NumberFault fault = NUMBER_SYNTAX;
        int r;

        if (token.kind == TOKEN_CHARACTER)
                r = number_parse_character(text.bytes, text.n, &node->number, &fault);
        else if (token.kind == TOKEN_COMPLEX)
                r = number_parse_complex(text.bytes, text.n, &node->number, &fault);
        else
                r = number_parse(text.bytes, text.n, &node->number, &fault);
        if (r < 0)
                return fail_number(parser, token, fault);
        *ret = node;
        return 0;
}

static int parse_string(Parser *parser, Token token, Node **ret) {
        Node *node = parser_node_new(parser, NODE_STRING, token);
        int r;

        r = parser_unquote_token(parser, token, &node->text);
        if (r >= 0)
                *ret = node;
        return r;
}

static Node *make_path(Parser *parser, NodeKind kind, Token token, Bytes name) {
        Node *node = parser_node_new(parser, kind, token);

        node->path.names = arena_take(parser->template->arena, sizeof(Bytes));
        node->path.names[0] = name;
        node->path.n_names = 1;
        return node;
}

static int parse_variable(Parser *parser, Token token, Node **ret) {
        Bytes name = parser_bytes_of(parser, token);

        if (!is_declared(parser, name))
                return parser_fail_at(
                                parser, token, "undefined variable \"%.*s\"", (int) name.n, name.bytes);
        *ret = make_path(parser, NODE_VARIABLE, token, name);
        return 0;
}

static int parse_identifier(Parser *parser, Token token, Node **ret) {
        Bytes name = parser_bytes_of(parser, token);
        const Function *function = function_find(name);
        Node *node;

        if (!function)
                return parser_fail_at(
                                parser, token, "function \"%.*s\" not defined", (int) name.n, name.bytes);
        node = parser_node_new(parser, NODE_FUNCTION, token);
        node->function = function;
        *ret = node;
        return 0;
}

/* An operand without the fields that may follow; *ret stays NULL when none comes. */
static int parse_term(Parser *parser, Node **ret) {
        Token token = parser_next_non_space(parser);
        Bytes text = parser_bytes_of(parser, token);

        switch (token.kind) {
        case TOKEN_IDENTIFIER:
                return parse_identifier(parser, token, ret);
        case TOKEN_DOT:
                *ret = parser_node_new(parser, NODE_DOT, token);
                return 0;
        case TOKEN_NIL:
                *ret = parser_node_new(parser, NODE_NIL, token);
                return 0;
        case TOKEN_VARIABLE:
                return parse_variable(parser, token, ret);
        case TOKEN_FIELD:
                *ret = make_path(parser, NODE_FIELD, token, (Bytes){ text.bytes + 1, text.n - 1 });
                return 0;
        case TOKEN_BOOL:
                *ret = parser_node_new(parser, NODE_BOOL, token);
                (*ret)->boolean = text.bytes[0] == 't';
                return 0;
        case TOKEN_CHARACTER:
        case TOKEN_COMPLEX:
        case TOKEN_NUMBER:
                return parse_number(parser, token, ret);
        case TOKEN_LEFT_PAREN:
                return parse_pipeline(parser, "parenthesized pipeline", TOKEN_RIGHT_PAREN, ret);
        case TOKEN_STRING:
        case TOKEN_RAW_STRING:
                return parse_string(parser, token, ret);
        default:
                parser_put_back(parser, token);
                return 0;
        }
}

/* Parses the fields after a term. If the term is a field or variable, they extend its path. */
static int parse_fields(Parser *parser, Node *term, Node **ret) {
        g_autoptr(GArray) names = g_array_new(FALSE, FALSE, sizeof(Bytes));
        bool joins = term->kind == NODE_FIELD || term->kind == NODE_VARIABLE;
        Node *node = term;
        Token token = { 0 };

        if (joins)
                g_array_append_vals(names, term->path.names, term->path.n_names);
        while (parser_peek(parser).kind == TOKEN_FIELD) {
                Bytes name;

                token = parser_next(parser);
                name = parser_bytes_of(parser, token);
                name.bytes++;
                name.n--;
                g_array_append_val(names, name);
        }

        if (!joins && term->kind != NODE_PIPE && term->kind != NODE_FUNCTION)
                return parser_fail_at(parser, (Token){ TOKEN_FIELD, term->start, term->n },
                                "unexpected . after term \"%.*s\"", (int) term->n,
                                parser->template->text + term->start);
        if (!joins) {
                node = parser_node_new(parser, NODE_CHAIN, (Token){ TOKEN_FIELD, term->start, term->n });
                node->path.base = term;
        }
        node->path.n_names = names->len;
        node->path.names = arena_take(parser->template->arena, names->len * sizeof(Bytes));
        memcpy(node->path.names, names->data, names->len * sizeof(Bytes));
        reach_to(node, token.start + token.n);
        *ret = node;
        return 0;
}

static int parse_operand(Parser *parser, Node **ret) {
        Node *term = NULL;
        int r;

        r = parse_term(parser, &term);
        if (r < 0)
                return r;
        if (term && parser_peek(parser).kind == TOKEN_FIELD)
                return parse_fields(parser, term, ret);
        *ret = term;
        return 0;
}

/* ---- pipelines ---- */

/* Parses operands up to a pipe sign, which is consumed, or up to the end, which is not. */
static int parse_command(Parser *parser, Node **ret) {
        Node *command = parser_node_new(parser, NODE_COMMAND, parser_peek_non_space(parser)), *last = NULL;
        int r;

        for (;;) {
                Node *operand = NULL;
                Token token;

                (void) parser_peek_non_space(parser);
                r = parse_operand(parser, &operand);
                if (r < 0)
                        return r;
                if (operand) {
                        if (last)
                                last->next = operand;
                        else
                                command->command.arguments = operand;
                        last = operand;
                        command->command.n_arguments++;
                        reach_to(command, operand->start + operand->n);
                }

                token = parser_next(parser);
                if (token.kind == TOKEN_SPACE)
                        continue;
                if (token.kind == TOKEN_RIGHT_DELIMITER || token.kind == TOKEN_RIGHT_PAREN)
                        parser_put_back(parser, token);
                else if (token.kind != TOKEN_PIPE)
                        return parser_unexpected(parser, token, "operand");
                break;
        }
        if (!last)
                return parser_fail_at(parser, parser_peek(parser), "empty command");
        *ret = command;
        return 0;
}

static void declare(Parser *parser, Node *pipe, Token token) {
        Bytes name = parser_bytes_of(parser, token);
        Node *variable = make_path(parser, NODE_VARIABLE, token, name);
        Node **last = &pipe->pipe.variables;

        while (*last)
                last = &(*last)->next;
        *last = variable;
        pipe->pipe.n_variables++;
        g_array_append_val(parser->variables, name);
}

/* `$x :=`, `$x =`, `$i, $x :=` at the head of a pipeline. */
static int parse_declarations(Parser *parser, const char *context, Node *pipe) {
        while (parser_peek_non_space(parser).kind == TOKEN_VARIABLE) {
                Token variable = parser_next(parser), after = parser_peek(parser),
                      sign = parser_peek_non_space(parser);

                if (sign.kind == TOKEN_ASSIGN || sign.kind == TOKEN_DECLARE) {
                        (void) parser_next(parser);
                        pipe->pipe.assigns = sign.kind == TOKEN_ASSIGN;
                        declare(parser, pipe, variable);
                        return 0;
                }
                if (sign.kind != TOKEN_PUNCTUATION || parser->template->text[sign.start] != ',') {
                        if (after.kind == TOKEN_SPACE)
                                parser_put_back(parser, after);
                        parser_put_back(parser, variable);
                        return 0;
                }

                (void) parser_next(parser);
                declare(parser, pipe, variable);
                if (strcmp(context, "range") != 0 || pipe->pipe.n_variables >= 2)
                        return parser_fail_at(parser, variable, "too many declarations in %s", context);
                switch (parser_peek_non_space(parser).kind) {
                case TOKEN_VARIABLE:
                case TOKEN_RIGHT_DELIMITER:
                case TOKEN_RIGHT_PAREN:
                        break;
                default:
                        return parser_fail_at(parser, variable, "range can only initialize variables");
                }
        }
        return 0;
}

static bool is_operand(TokenKind kind) {
        switch (kind) {
        case TOKEN_BOOL:
        case TOKEN_CHARACTER:
        case TOKEN_COMPLEX:
        case TOKEN_DOT:
        case TOKEN_FIELD:
        case TOKEN_IDENTIFIER:
        case TOKEN_NUMBER:
        case TOKEN_NIL:
        case TOKEN_RAW_STRING:
        case TOKEN_STRING:
        case TOKEN_VARIABLE:
        case TOKEN_LEFT_PAREN:
                return true;
        default:
                return false;
        }
}

/* Only the first command may be a mere value. */
static int check_pipeline(Parser *parser, const char *context, const Node *pipe, Token end) {
        const Node *command = pipe->pipe.commands;

        if (!command)
                return parser_fail_at(parser, end, "missing value for %s", context);
        for (unsigned stage = 2; (command = command->next); stage++) {
                const Node *word = command->command.arguments;

                switch (word->kind) {
                case NODE_BOOL:
                case NODE_DOT:
                case NODE_NIL:
                case NODE_NUMBER:
                case NODE_STRING:
                        return parser_fail_at(parser, (Token){ TOKEN_STRING, word->start, word->n },
                                        "non executable command in pipeline stage %u", stage);
                default:
                        break;
                }
        }
        return 0;
}

static int parse_commands(Parser *parser, const char *context, TokenKind end, Node *pipe) {
        Node **last = &pipe->pipe.commands;
        int r;

        for (;;) {
                Token token = parser_next_non_space(parser);

                if (token.kind == end) {
                        reach_to(pipe, token.start + (end == TOKEN_RIGHT_PAREN ? token.n : 0));
                        return check_pipeline(parser, context, pipe, token);
                }
                if (!is_operand(token.kind))
                        return parser_unexpected(parser, token, context);
                parser_put_back(parser, token);
                r = parse_command(parser, last);
                if (r < 0)
                        return r;
                last = &(*last)->next;
        }
}

int parse_pipeline(Parser *parser, const char *context, TokenKind end, Node **ret) {
        Node *pipe = parser_node_new(parser, NODE_PIPE, parser_peek_non_space(parser));
        int r;

        if (parser->depth >= TEMPLATE_DEPTH_MAX)
                return parser_fail_deep(parser, parser_peek(parser));
        parser->depth++;
        r = parse_declarations(parser, context, pipe);
        if (r >= 0)
                r = parse_commands(parser, context, end, pipe);
        parser->depth--;
        if (r < 0)
                return r;
        *ret = pipe;
        return 0;
}
