/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* At most MAIL_CONNECTIONS_MAX mails talk to one mail server at a time. The others wait, in order. A mail
 * to a customer never takes the last connection, so the provider's mails pass it. */

#include <systemd/sd-event.h>

#include "model/reason.h"

typedef struct SmtpSlots SmtpSlots;
typedef struct SmtpSlot SmtpSlot; /* the place of one mail */

/* problem: borrowed for the call; NULL: the mail may connect now. May release the slot. */
typedef void (*smtp_slot_ready_t)(void *userdata, const Reason *problem);

int smtp_slots_new(sd_event *event, SmtpSlots **ret);
SmtpSlots *smtp_slots_free(SmtpSlots *slots); /* after all slots were released */

/* server: host and port, copied. ready is called once, and never from within. */
SmtpSlot *smtp_slot_request(SmtpSlots *slots, const char *server, bool is_for_customer,
                smtp_slot_ready_t ready, void *userdata);
/* The server is silent. The mails that wait for it get this problem, instead of one timeout after
 * another. */
void smtp_slot_dismiss_waiting(SmtpSlot *slot, const Reason *problem);
/* fd: the connection, consumed; -1 for none. The server counts the connection until it has closed its side,
 * so the slot stays taken until then, for at most MAIL_CLOSE_USEC. No call-back follows; returns NULL. */
SmtpSlot *smtp_slot_release(SmtpSlot *slot, int fd);
