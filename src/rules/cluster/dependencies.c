/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/dependencies.h"

#include <assert.h>

#include "base/list.h"
#include "model/path.h"

typedef struct Vertex {
        Dependency dependency; /* first, so that callers get a pointer to the vertex */
        unsigned found_in;     /* the last walk that has listed it */
        unsigned n_edges, n_resolved;
        struct Vertex *edges[]; /* as in check_dependency_at(); NULL: there is no such check */
} Vertex;

struct DependencyGraph {
        const Value *value;
        GDestroyNotify free_userdata;
        GHashTable *vertices; /* Check -> Vertex */
        unsigned n_walks;
        const Check *start; /* of the last walk */
        GPtrArray *found;   /* its result */
};

Check *dependencies_find(const Value *value, const char *id_or_name) {
        size_t n;
        Record *const *named = value_named(value, RECORD_CHECK, id_or_name, &n);

        return n > 0 && *id_or_name ? named[n - 1]->object
                                    : (Check *) value_object(value, RECORD_CHECK, id_or_name);
}

DependencyGraph *dependency_graph_new(const Value *value, GDestroyNotify free_userdata) {
        DependencyGraph *graph = g_new(DependencyGraph, 1);

        *graph = (DependencyGraph){
                .value = value,
                .free_userdata = free_userdata,
                .vertices = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                .found = g_ptr_array_new(),
        };
        return graph;
}

static void forget_userdata(void *check, void *vertex, void *graph) {
        g_clear_pointer(&((Vertex *) vertex)->dependency.userdata,
                        ((DependencyGraph *) graph)->free_userdata);
}

DependencyGraph *dependency_graph_free(DependencyGraph *graph) {
        if (!graph)
                return NULL;

        if (graph->free_userdata)
                g_hash_table_foreach(graph->vertices, forget_userdata, graph);
        g_hash_table_unref(graph->vertices);
        g_ptr_array_unref(graph->found);
        g_free(graph);
        return NULL;
}

static Vertex *vertex_new(const Check *check) {
        const unsigned n_edges = check_n_dependencies(check);
        Vertex *vertex = g_malloc(sizeof(Vertex) + n_edges * sizeof(Vertex *));

        *vertex = (Vertex){ .dependency.check = (Check *) check, .n_edges = n_edges };
        return vertex;
}

static Vertex *find_vertex(DependencyGraph *graph, const char *id_or_name) {
        Check *check = dependencies_find(graph->value, id_or_name);
        Vertex *vertex = check ? g_hash_table_lookup(graph->vertices, check) : NULL;

        if (check && !vertex) {
                vertex = vertex_new(check);
                (void) g_hash_table_insert(graph->vertices, check, vertex);
        }
        return vertex;
}

/* The edges of a vertex are followed in their order. */
static Vertex *follow_edge(DependencyGraph *graph, Vertex *from, unsigned i) {
        if (i == from->n_resolved)
                from->edges[from->n_resolved++] =
                                find_vertex(graph, check_dependency_at(from->dependency.check, i));
        return from->edges[i];
}

static void walk(DependencyGraph *graph, const Check *check) {
        g_autofree Vertex *start = vertex_new(check);
        Vertex *queue[1 + DEPENDENCIES_MAX];
        unsigned n_queued = 0, n_steps = 0;

        graph->n_walks++;
        queue[n_queued++] = start;
        for (unsigned i = 0; i < n_queued; i++)
                for (unsigned j = 0; j < queue[i]->n_edges && n_steps < DEPENDENCIES_MAX; j++, n_steps++) {
                        Vertex *other = follow_edge(graph, queue[i], j);

                        if (!other || other->dependency.check == check || other->found_in == graph->n_walks)
                                continue;
                        other->found_in = graph->n_walks;
                        queue[n_queued++] = other;
                }
        g_ptr_array_set_size(graph->found, (int) n_queued - 1);
        for (unsigned i = 1; i < n_queued; i++)
                graph->found->pdata[i - 1] = queue[i];
}

const GPtrArray *dependency_graph_walk(DependencyGraph *graph, const Check *check) {
        assert(graph);
        assert(check);

        if (graph->start != check)
                walk(graph, check);
        graph->start = check;
        return graph->found;
}

GPtrArray *dependencies_of(const Value *value, const Check *check) {
        _cleanup_(dependency_graph_freep) DependencyGraph *graph = NULL;
        GPtrArray *checks = g_ptr_array_new();
        const GPtrArray *found;

        if (!check_has_dependencies(check))
                return checks;
        graph = dependency_graph_new(value, /* free_userdata= */ NULL);
        found = dependency_graph_walk(graph, check);
        FOREACH (const Dependency, dependency, found)
                g_ptr_array_add(checks, dependency->check);
        return checks;
}
