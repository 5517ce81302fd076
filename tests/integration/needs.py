# SPDX-License-Identifier: LGPL-2.1-or-later
"""A test whose program is missing is skipped, and names the Debian package.

harness.main() sees that by itself if the test starts the program, opens the file or imports the module. If a shell, a
server or a booted node does so, the test calls need()."""

import errno
import glob
import os
import shutil
import subprocess
import sys

# A program, a file or a module of Python -> its package.
PACKAGES = {
    **{name: name for name in (
        "apprise", "borgmatic", "curl", "dbus-daemon", "fish", "glewlwyd", "gpg", "mandoc", "microsocks", "openssl",
        "busybox", "cron", "crun", "dash", "firefox-esr", "mosquitto", "pgbouncer", "podman", "redis-server",
        "prometheus", "prometheus-blackbox-exporter", "slapd", "squid", "strace", "tmux", "wireguard-go", "xdotool",
        "zsh", "chromium-headless-shell", "cockpit-bridge", "fossil", "qbittorrent-nox", "sudo")},
    "/usr/lib/dovecot/imap-login": "dovecot-imapd",
    "/usr/lib/dovecot/pop3-login": "dovecot-pop3d",
    "/usr/lib/dovecot/submission-login": "dovecot-submissiond",
    "/usr/lib/nagios/plugins/check_curl": "monitoring-plugins-standard",
    "/usr/lib/postgresql/*/bin/initdb": "postgresql",
    "/usr/share/bash-completion/bash_completion": "bash-completion",
    "/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3": "glewlwyd",
    "/usr/share/openapi-specification/schemas/v3.0/schema.json": "openapi-specification",
    "/usr/share/publicsuffix/public_suffix_list.dat": "publicsuffix",
    "/usr/share/zoneinfo/Europe": "tzdata",
    "Xvfb": "xvfb",
    "aiosmtpd": "python3-aiosmtpd",
    "ansible-playbook": "ansible-core",
    "apache2": "apache2-bin",
    "appstreamcli": "appstream",
    "apt-ftparchive": "apt-utils",
    "borg": "borgbackup",
    "busctl": "systemd",
    "caddy": "caddy",
    "cryptography": "python3-cryptography",
    "desktop-file-validate": "desktop-file-utils",
    "dnsmasq": "dnsmasq-base",
    "dockerd": "docker.io",
    "dpkg-query": "dpkg",
    "gdbus": "libglib2.0-bin",
    "gi": "python3-gi",
    "groff": "groff-base",
    "grpc": "python3-grpcio",
    "htpasswd": "apache2-utils",
    "ip": "iproute2",
    "jsonschema": "python3-jsonschema",
    "man": "man-db",
    "mariadb": "mariadb-client-core",
    "mariadb-install-db": "mariadb-server-core",
    "mariadbd": "mariadb-server-core",
    "mkfs.btrfs": "btrfs-progs",
    "mkfs.ext4": "e2fsprogs",
    "mkfs.xfs": "xfsprogs",
    "nft": "nftables",
    "nginx": "nginx-light",
    "pgpool": "pgpool2",
    "pgrep": "procps",
    "pkcheck": "polkitd",
    "promtool": "prometheus",
    "r2e": "rss2email",
    "ssh": "openssh-client",
    "ssh-keygen": "openssh-client",
    "sshd": "openssh-server",
    "sysctl": "procps",
    "systemd-analyze": "systemd",
    "systemd-nspawn": "systemd-container",
    "systemd-socket-activate": "systemd",
    "systemd-tmpfiles": "systemd",
    "tinyproxy": "tinyproxy-bin",
    "wg": "wireguard-tools",
    "xwininfo": "x11-utils",
    "yaml": "python3-yaml",
}

# An ordinary user's PATH lacks the servers.
os.environ["PATH"] = os.environ.get("PATH", os.defpath) + ":/usr/sbin:/sbin"


def is_present(name):
    return bool(glob.glob(name) if "/" in name else shutil.which(name))


def lacking(*names):
    """The reason to skip, or None."""
    packages = [PACKAGES[name] for name in names if not is_present(name)]
    return f"needs the package {', '.join(packages)}" if packages else None


def lacking_mounts():
    """The reason to skip a test that mounts, or None. Root in a container may not mount."""
    done = subprocess.run("unshare --mount mount -t tmpfs none /mnt".split(), capture_output=True, timeout=60)
    return "needs root with the right to mount (CAP_SYS_ADMIN)" if done.returncode else None


def need(*names):
    for name in names:
        if lacking(name):
            raise FileNotFoundError(errno.ENOENT, "Not installed", name)


def skip_reason(error):
    """None unless a missing package caused the exception."""
    if isinstance(error, ModuleNotFoundError) and error.name in PACKAGES:
        return f"needs the package {PACKAGES[error.name]}"
    if isinstance(error, FileNotFoundError):
        name = str(error.filename).removeprefix("/usr/bin/").removeprefix("/usr/sbin/")
        return lacking(name) if name in PACKAGES else None
    return None


def skip_program_without(*names):
    """For a test program that does not speak TAP."""
    if reason := lacking(*names):
        print(reason)
        sys.exit(77)


def skip_file(kind, error, traceback):
    if reason := skip_reason(error):
        print(f"1..0 # SKIP {reason}", flush=True)
        os._exit(0)
    sys.__excepthook__(kind, error, traceback)


# For an import that fails, so a test imports harness before other libraries. The tools must fail instead.
if os.path.basename(sys.argv[0]).startswith("test_"):
    sys.excepthook = skip_file
