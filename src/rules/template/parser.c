/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/parser.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "template/parser-pipeline.h"
#include "template/quote.h"
#include "template/rune.h"

typedef enum ListEnd { LIST_END, LIST_ELSE } ListEnd;

static int parse_list(Parser *parser, Node **ret, ListEnd *ret_end, Token *ret_token);

/* ---- controls ---- */

/* Parses from after the keyword through {{end}}. A chain of `else if` needs no recursion. */
static int parse_control(Parser *parser, const char *context, TokenKind kind, Node *node) {
        unsigned n_variables = parser->variables->len;
        ListEnd list_end;
        Token token;
        int r;

        for (;;) {
                r = parse_pipeline(parser, context, TOKEN_RIGHT_DELIMITER, &node->control.pipe);
                if (r < 0)
                        return r;
                parser->n_ranges += kind == TOKEN_RANGE;
                r = parse_list(parser, &node->control.list, &list_end, &token);
                if (r < 0)
                        return r;
                parser->n_ranges -= kind == TOKEN_RANGE;
                if (list_end == LIST_END)
                        break;

                if (kind != TOKEN_RANGE && parser_peek(parser).kind == kind) {
                        Node *inner;

                        token = parser_next(parser);
                        inner = parser_node_new(parser, node->kind, token);
                        node->control.is_chained = true;
                        node->control.else_list = inner;
                        node = inner;
                        continue;
                }
                r = parse_list(parser, &node->control.else_list, &list_end, &token);
                if (r < 0)
                        return r;
                if (list_end != LIST_END)
                        return parser_fail_at(parser, token, "expected end; found {{else}}");
                break;
        }
        g_array_set_size(parser->variables, n_variables);
        return 0;
}

static int parse_jump(Parser *parser, Token token, NodeKind kind, Node **ret) {
        const char *context = kind == NODE_BREAK ? "{{break}}" : "{{continue}}";
        int r;

        r = parser_expect(parser, TOKEN_RIGHT_DELIMITER, context);
        if (r < 0)
                return r;
        if (parser->n_ranges == 0)
                return parser_fail_at(parser, token, "%s outside {{range}}", context);
        *ret = parser_node_new(parser, kind, token);
        return 0;
}

static int parse_name(Parser *parser, const char *context, Token *ret_token, Bytes *ret) {
        Token token = parser_next_non_space(parser);

        if (token.kind != TOKEN_STRING && token.kind != TOKEN_RAW_STRING)
                return parser_unexpected(parser, token, context);
        *ret_token = token;
        return parser_unquote_token(parser, token, ret);
}

/* ---- definitions ---- */

static bool is_empty_text(Bytes text) {
        size_t width;

        for (size_t i = 0; i < text.n; i += width) {
                gunichar rune;

                width = rune_decode(text.bytes + i, text.n - i, &rune);
                if (!rune_is_space(rune))
                        return false;
        }
        return true;
}

static bool is_empty(const Node *list) {
        for (const Node *node = list->list.first; node; node = node->next)
                if (node->kind != NODE_TEXT || !is_empty_text(node->text))
                        return false;
        return true;
}

/* An empty definition can be replaced, and never replaces a non-empty one. */
static int define(Parser *parser, Token token, Bytes name, Node *root) {
        Definition *definition = (Definition *) template_find(parser->template, name);
        bool empty = is_empty(root);

        if (!definition) {
                definition = arena_take(parser->template->arena, sizeof(Definition));
                *definition = (Definition){ name, root, empty, parser->template->definitions };
                parser->template->definitions = definition;
        } else if (definition->is_empty) {
                definition->root = root;
                definition->is_empty = empty;
        } else if (!empty) {
                g_autofree char *quoted = quote_text(name.bytes, name.n);

                return parser_fail_at(parser, token, "multiple definition of template %s", quoted);
        }
        return 0;
}

/* The list of a definition has variables and ranges of its own. */
static int parse_definition(Parser *parser, const char *context, Token token, Bytes name) {
        GArray *variables = parser->variables;
        unsigned n_ranges = parser->n_ranges;
        Node *root = NULL;
        Token end;
        ListEnd list_end;
        int r;

        parser->variables = g_array_new(FALSE, FALSE, sizeof(Bytes));
        parser->n_ranges = 0;
        r = parse_list(parser, &root, &list_end, &end);
        g_array_unref(parser->variables);
        parser->variables = variables;
        parser->n_ranges = n_ranges;

        if (r < 0)
                return r;
        if (list_end != LIST_END)
                return parser_fail_at(parser, end, "unexpected {{else}} in %s", context);
        return define(parser, token, name, root);
}

static int parse_define(Parser *parser) {
        const char *context = "define clause";
        Token token;
        Bytes name;
        int r;

        r = parse_name(parser, context, &token, &name);
        if (r >= 0)
                r = parser_expect(parser, TOKEN_RIGHT_DELIMITER, context);
        if (r >= 0)
                r = parse_definition(parser, context, token, name);
        return r;
}

/* Parses the name after `block` or `template`. */
static int parse_invocation(Parser *parser, const char *context, Token *ret_token, Node **ret) {
        Bytes name;
        int r;

        r = parse_name(parser, context, ret_token, &name);
        if (r < 0)
                return r;
        *ret = parser_node_new(parser, NODE_TEMPLATE, *ret_token);
        (*ret)->invocation.name = name;
        g_ptr_array_add(parser->invocations, *ret);
        return 0;
}

static int parse_block(Parser *parser, Node **ret) {
        const char *context = "block clause";
        Node *node = NULL;
        Token token;
        int r;

        r = parse_invocation(parser, context, &token, &node);
        if (r >= 0)
                r = parse_pipeline(parser, context, TOKEN_RIGHT_DELIMITER, &node->invocation.pipe);
        if (r >= 0)
                r = parse_definition(parser, context, token, node->invocation.name);
        if (r >= 0)
                *ret = node;
        return r;
}

static int parse_template(Parser *parser, Node **ret) {
        const char *context = "template clause";
        Node *node = NULL;
        Token token, after;
        int r;

        r = parse_invocation(parser, context, &token, &node);
        if (r < 0)
                return r;
        after = parser_next_non_space(parser);
        if (after.kind != TOKEN_RIGHT_DELIMITER) {
                parser_put_back(parser, after);
                r = parse_pipeline(parser, context, TOKEN_RIGHT_DELIMITER, &node->invocation.pipe);
                if (r < 0)
                        return r;
        }
        *ret = node;
        return 0;
}

/* ---- lists ---- */

static void list_append(Node *list, Node *node) {
        if (list->list.last)
                list->list.last->next = node;
        else
                list->list.first = node;
        list->list.last = node;
}

static int parse_plain_action(Parser *parser, Node **ret) {
        Node *node = parser_node_new(parser, NODE_ACTION, parser_peek(parser));
        int r;

        r = parse_pipeline(parser, "command", TOKEN_RIGHT_DELIMITER, &node->control.pipe);
        if (r >= 0)
                *ret = node;
        return r;
}

static int parse_control_node(Parser *parser, Token token, NodeKind kind, const char *context, Node **ret) {
        Node *node = parser_node_new(parser, kind, token);
        int r;

        r = parse_control(parser, context, token.kind, node);
        if (r >= 0)
                *ret = node;
        return r;
}

/* For `{{else if`, leaves the `if` to the caller. */
static int parse_else(Parser *parser) {
        TokenKind kind = parser_peek_non_space(parser).kind;

        return kind == TOKEN_IF || kind == TOKEN_WITH ? 0
                                                      : parser_expect(parser, TOKEN_RIGHT_DELIMITER, "else");
}

/* One action; *ret stays NULL when it ends a list instead. */
static int parse_action(Parser *parser, Node **ret, ListEnd *ret_end, Token *ret_token) {
        Token token = parser_next_non_space(parser);

        *ret_token = token;
        switch (token.kind) {
        case TOKEN_BLOCK:
                return parse_block(parser, ret);
        case TOKEN_BREAK:
                return parse_jump(parser, token, NODE_BREAK, ret);
        case TOKEN_CONTINUE:
                return parse_jump(parser, token, NODE_CONTINUE, ret);
        case TOKEN_ELSE:
                *ret_end = LIST_ELSE;
                return parse_else(parser);
        case TOKEN_END:
                *ret_end = LIST_END;
                return parser_expect(parser, TOKEN_RIGHT_DELIMITER, "end");
        case TOKEN_IF:
                return parse_control_node(parser, token, NODE_IF, "if", ret);
        case TOKEN_RANGE:
                return parse_control_node(parser, token, NODE_RANGE, "range", ret);
        case TOKEN_TEMPLATE:
                return parse_template(parser, ret);
        case TOKEN_WITH:
                return parse_control_node(parser, token, NODE_WITH, "with", ret);
        default:
                parser_put_back(parser, token);
                return parse_plain_action(parser, ret);
        }
}

static int parse_text_or_action(Parser *parser, Node **ret, ListEnd *ret_end, Token *ret_token) {
        Token token = parser_next_non_space(parser);

        if (token.kind == TOKEN_LEFT_DELIMITER)
                return parse_action(parser, ret, ret_end, ret_token);
        if (token.kind != TOKEN_TEXT)
                return parser_unexpected(parser, token, "input");
        *ret = parser_node_new(parser, NODE_TEXT, token);
        (*ret)->text = parser_bytes_of(parser, token);
        return 0;
}

static int parse_list(Parser *parser, Node **ret, ListEnd *ret_end, Token *ret_token) {
        Node *list = parser_node_new(parser, NODE_LIST, parser_peek(parser));
        int r = 0;

        if (parser->depth >= TEMPLATE_DEPTH_MAX)
                return parser_fail_deep(parser, parser_peek(parser));
        parser->depth++;
        while (parser_peek_non_space(parser).kind != TOKEN_EOF) {
                Node *node = NULL;

                r = parse_text_or_action(parser, &node, ret_end, ret_token);
                if (r < 0)
                        return r;
                if (!node) {
                        parser->depth--;
                        *ret = list;
                        return 0;
                }
                list_append(list, node);
        }
        return parser_fail_at(parser, parser_peek(parser), "unexpected EOF");
}

/* ---- the whole ---- */

/* {{define}} is allowed only at the top level. */
static int parse_top(Parser *parser, Node *root) {
        Token token = parser_next(parser), word, ender_token;
        Node *node = NULL;
        ListEnd list_end;
        int r;

        if (token.kind == TOKEN_LEFT_DELIMITER) {
                word = parser_next_non_space(parser);
                if (word.kind == TOKEN_DEFINE)
                        return parse_define(parser);
                parser_put_back(parser, word);
        }
        parser_put_back(parser, token);
        r = parse_text_or_action(parser, &node, &list_end, &ender_token);
        if (r < 0)
                return r;
        if (!node)
                return parser_fail_at(parser, ender_token, "unexpected {{%s}}",
                                list_end == LIST_END ? "end" : "else");
        list_append(root, node);
        return 0;
}

static void bind_invocations(Parser *parser) {
        for (unsigned i = 0; i < parser->invocations->len; i++) {
                Node *node = g_ptr_array_index(parser->invocations, i);

                node->invocation.definition = template_find(parser->template, node->invocation.name);
        }
}

static int parse_all(Parser *parser) {
        Node *root = parser_node_new(parser, NODE_LIST, (Token){ 0 });
        int r;

        while (parser_peek(parser).kind != TOKEN_EOF) {
                r = parse_top(parser, root);
                if (r < 0)
                        return r;
        }
        r = define(parser, parser_peek(parser), parser->template->name, root);
        if (r >= 0)
                bind_invocations(parser);
        return r;
}

int parser_parse(Template *template, TemplateError **reterr) {
        Parser parser = { .template = template };
        int r;

        assert(template);

        parser.variables = g_array_new(FALSE, FALSE, sizeof(Bytes));
        parser.invocations = g_ptr_array_new();
        lexer_init(&parser.lexer, template->text, template->n);
        r = parse_all(&parser);
        template->used_superset = parser.lexer.used_superset;
        lexer_done(&parser.lexer);
        g_array_unref(parser.variables);
        g_ptr_array_unref(parser.invocations);

        if (r < 0 && reterr)
                *reterr = parser.error;
        else
                (void) template_error_free(parser.error);
        return r;
}
