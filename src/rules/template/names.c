/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds mistyped field names without running a template. Only paths from the root are followed. */

#include "template/datum.h"
#include "template/template.h"

static char *in_path(const DatumType *type, const Bytes *names, size_t n) {
        for (size_t i = 0; type && i < n && !datum_find_method(type, names[i]); i++) {
                const DatumField *field = datum_find_field(type->element ?: type, names[i]);

                if (!field)
                        return g_strndup(names[i].bytes, names[i].n);
                type = field->type;
        }
        return NULL;
}

/* dot: NULL if its type is unknown */
static char *in_nodes(const Node *node, const DatumType *root, const DatumType *dot) {
        char *name = NULL;

        for (; node && !name; node = node->next)
                switch (node->kind) {
                case NODE_LIST:
                        name = in_nodes(node->list.first, root, dot);
                        break;
                case NODE_ACTION:
                        name = in_nodes(node->control.pipe, root, dot);
                        break;
                case NODE_IF:
                case NODE_WITH:
                case NODE_RANGE:
                        name = in_nodes(node->control.pipe, root, dot);
                        name = name
                                               ?: in_nodes(node->control.list, root,
                                                                  node->kind == NODE_IF ? dot : NULL);
                        name = name ?: in_nodes(node->control.else_list, root, dot);
                        break;
                case NODE_PIPE:
                        name = in_nodes(node->pipe.commands, root, dot);
                        break;
                case NODE_COMMAND:
                        name = in_nodes(node->command.arguments, root, dot);
                        break;
                case NODE_FIELD:
                        name = in_path(dot, node->path.names, node->path.n_names);
                        break;
                case NODE_VARIABLE:
                        if (bytes_are(node->path.names[0], "$"))
                                name = in_path(root, node->path.names + 1, node->path.n_names - 1);
                        break;
                default:
                        break;
                }
        return name;
}

char *template_unknown_name(const Template *template, const DatumType *type) {
        return in_nodes(template_find(template, template->name)->root, type, type);
}
