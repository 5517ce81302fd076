# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the name of a host says about where it can be reached."""

import functools
import ipaddress
import pathlib
import re
import urllib.parse

SUFFIX_LIST = pathlib.Path("/usr/share/publicsuffix/public_suffix_list.dat")  # optional
PRIVATE_ENDINGS = "arpa corp home internal intranet lan local localdomain localhost private".split()
RESERVED_ENDINGS = "example invalid onion test".split()
CONTAINER_NAME = re.compile(r"[^.]+|tasks\.[^.]{4,}|.+\.(svc|docker|cluster\.local|(docker|containers)\.internal)|"
                            r".+\.svc\..+\.local")
DOCKER_BRIDGE = ipaddress.ip_network("172.17.0.0/16")


def ip_address(text: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(text)
    except ValueError:
        return None


def host_of(target: str) -> str:
    """target: a URL, HOST:PORT or a host"""
    try:
        host = target if ip_address(target) else urllib.parse.urlsplit(
            target if "://" in target else f"//{target}").hostname
    except ValueError:
        return ""
    return (host or "").rstrip(".")


@functools.cache
def suffix_rules() -> frozenset[str]:
    """Only those of the registries. The rest of the list has hosting providers."""
    try:
        text = SUFFIX_LIST.read_text(encoding="utf-8").partition("===END ICANN DOMAINS===")[0]
    except OSError:
        return frozenset()
    return frozenset(re.findall(r"^[^/\s]+", text, re.M))


def registered_domain(host: str) -> tuple[str, bool]:
    """Also returns whether that is certain."""
    labels, rules = host.removeprefix("www.").split("."), suffix_rules()
    if not rules:  # as in example.me.uk
        n_kept = 3 if re.search(r"\.\w{2,3}\.\w\w$", host) else 2
        return ".".join(labels[-n_kept:]), len(labels) <= 2
    for first in range(len(labels) - 1):
        domain, suffix = ".".join(labels[first:]), ".".join(labels[first + 1:])
        if f"!{domain}" in rules or suffix in rules or ("*." + suffix.partition(".")[2] in rules and
                                                        f"!{suffix}" not in rules):
            return domain, True
    return ".".join(labels[-2:]), len(labels) <= 2


def is_public(host: str) -> bool:
    return "." in host and not ip_address(host) and host.rpartition(".")[2] not in PRIVATE_ENDINGS and \
        not CONTAINER_NAME.fullmatch(host)


def is_own_machine(target: str) -> bool:
    host = host_of(target)
    address = ip_address(host)
    return address.is_loopback or address.is_unspecified if address else host.rpartition(".")[2] == "localhost"


def is_in_container(target: str) -> bool:
    host = host_of(target)
    if address := ip_address(host):
        return address in DOCKER_BRIDGE
    if CONTAINER_NAME.fullmatch(host):
        return True
    ending = host.rpartition(".")[2]
    if host.count(".") != 1 or len(ending) < 3 or ending in PRIVATE_ENDINGS + RESERVED_ENDINGS or \
            not ending.isascii() or ending.startswith("xn--"):
        return False
    # SERVICE.NAMESPACE. Namespaces such as "media" are also top-level domains, but public sites rarely have a port.
    if suffix_rules() and ending not in suffix_rules():
        return True
    return len(ending) > 3 and bool(re.match(r"(http://)?[^/]+:\d+(/|$)", target))
