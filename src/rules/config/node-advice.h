/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The way back from mistakes in setting up a node. The daemon and quctl give the same advice. The caller
 * frees each result. */

#include "model/peer.h"

/* `quctl node edit NODE --advertise HOST:PORT`. node: its name, ID or address. */
char *node_address_command(const char *node);

/* What to do about a node, as the end of a sentence. has_quorum: of the node that prints it. */
char *node_address_advice(const Peer *node, bool has_quorum); /* its address is wrong */
char *node_loss_advice(const Peer *node, bool has_quorum);    /* it will not return */
char *node_replace_advice(const Peer *node, bool has_quorum); /* its host runs, and is to join again */

/* Sentences for an init or a join that is repeated on this node. name and advertise are what the user has
 * asked for this time, and may be NULL. */
char *node_repeat_advice(const Peer *node, const char *name, const char *advertise, bool has_quorum);

/* A reinstalled host that joins with a plain invitation becomes a further node. The old one stays dead, and
 * still counts for the majority. */
typedef enum Succession {
        SUCCESSION_NONE,
        SUCCESSION_BY_NAME,   /* "charlie-2" after "charlie", which may also be another host of that name */
        SUCCESSION_BY_ADDRESS /* the old node cannot return */
} Succession;

/* Whether the node has the name that a host named like the old one gets when it joins. */
bool node_has_numbered_name(const Peer *old, const Peer *node);
Succession node_succession(const Peer *old, const Peer *node);
/* `run "quctl node remove charlie", then "quctl node edit charlie-2 --name charlie"` */
char *node_succession_advice(const Peer *old, const Peer *node);
