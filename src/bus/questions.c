/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/questions.h"

void ask_explain_check(const Request *request, BusCall *call) {
        manager_check_explain(request->manager, request->id, bus_call_answered, call);
}

void ask_test_check(const Request *request, BusCall *call) {
        manager_check_test(request->manager, request->id, request->state, bus_call_answered, call);
}

void ask_test_alert(const Request *request, BusCall *call) {
        manager_alert_test(request->manager, request->id, bus_call_answered, call);
}

void ask_get_page(const Request *request, BusCall *call) {
        manager_page_get(request->manager, request->id, bus_call_answered, call);
}

void ask_list_notes(const Request *request, BusCall *call) {
        manager_notes_list(request->manager, bus_call_answered, call);
}

void ask_get_document(const Request *request, BusCall *call) {
        manager_document_read(request->manager, bus_call_answered, call);
}

void ask_probe_node(const Request *request, BusCall *call) {
        manager_node_probe(request->manager, request->address, bus_call_answered, call);
}

void ask_add_node(const Request *request, BusCall *call) {
        manager_node_add(request->manager, request->address, request->fingerprint, bus_call_answered, call);
}

void ask_remove_node(const Request *request, BusCall *call) {
        manager_node_remove(request->manager, request->id, bus_call_answered, call);
}

void ask_invite_node(const Request *request, BusCall *call) {
        manager_node_invite(request->manager, request->duration, bus_call_answered, call);
}

void ask_replace_node(const Request *request, BusCall *call) {
        manager_node_replace(request->manager, request->id, request->duration, bus_call_answered, call);
}

void ask_withdraw_invitation(const Request *request, BusCall *call) {
        manager_node_uninvite(request->manager, request->id, bus_call_answered, call);
}

void ask_rotate_key(const Request *request, BusCall *call) {
        manager_rotate_key(request->manager, bus_call_answered, call);
}

void ask_rotate_secret(const Request *request, BusCall *call) {
        manager_rotate_secret(request->manager, bus_call_answered, call);
}

void ask_reset_node(const Request *request, BusCall *call) {
        manager_node_reset(request->manager, request->id, bus_call_answered, call);
}

void ask_diagnose(const Request *request, BusCall *call) {
        manager_diagnose(request->manager, bus_call_answered, call);
}

void ask_list_warnings(const Request *request, BusCall *call) {
        manager_change_warnings(request->manager, request->version, bus_call_answered, call);
}
