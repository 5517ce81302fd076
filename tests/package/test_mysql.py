# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime changes nothing for a MySQL on its host, and logs in with or without the host's libmariadb.

As in a release, the packages are built on Debian 12."""

import pathlib

from packages import (DEBIAN_ROOT, NEW, RELEASE_1_7_0, ROOT, apt, bare_system, booted, build, checkout,
                      for_each_suite, harness, install, output, run)
from test_logins import databases_on, expect_verified_logins, libraries_of_a_login

BUNDLED = "/usr/lib/quptime/bundled/"
WITH_MARIADB_COMMON = RELEASE_1_7_0  # whose package depends on libmariadb3
# Debian has no MySQL. These packages register my.cnf as those of Ubuntu and Oracle do, or only have the name.
STAND_INS = r"""
    stand_in() { # NAME [FIELD…]
        mkdir -p /tmp/$1/DEBIAN
        printf '%s\n' "Package: $@" 'Version: 8.4' 'Architecture: all' 'Maintainer: none' 'Description: stand-in' \
            >/tmp/$1/DEBIAN/control
        dpkg-deb --build /tmp/$1 /opt/$1.deb
    }
    mysql_server() { # [FIELD…]
        mkdir -p /tmp/mysql-server/etc/mysql
        touch /tmp/mysql-server/etc/mysql/mysql.cnf
        for step in postinst:install prerm:remove; do
            printf '#!/bin/sh\n/usr/share/mysql-common/configure-symlinks %s mysql /etc/mysql/mysql.cnf\n' ${step#*:} |
                install -D /dev/stdin /tmp/mysql-server/DEBIAN/${step%:*}
        done
        stand_in mysql-server 'Depends: mysql-common' "$@"
        apt-get -qq install --no-remove /opt/mysql-server.deb
    }
    mysql_has_its_settings() {
        test "$(readlink -f /etc/mysql/my.cnf)" = /etc/mysql/mysql.cnf
    }
"""


def run_script(root: pathlib.Path, folder: pathlib.Path, script: str) -> None:
    run(DEBIAN_ROOT, root, folder, "sh", "-ec", f"{STAND_INS} apt-get -qq update; set -x; {script}")


def each_order_of_installation(suite: str) -> None:
    with bare_system(suite) as root:
        run_script(root, build("bookworm", NEW), """
            apt-get --simulate install --install-recommends ./*.deb >/tmp/plan
            if grep '^Inst.* \\(lib\\)\\?\\(mariadb\\|mysql\\)' /tmp/plan; then exit 1; fi

            mysql_server
            update-alternatives --query my.cnf >/tmp/before
            apt-get -qq install --no-remove ./quptime_*.deb
            mysql_has_its_settings
            update-alternatives --query my.cnf | diff /tmp/before -

            apt-get -qq purge mysql-server mysql-common
            mysql_server
            mysql_has_its_settings

            apt-get -qq remove mysql-server
            mysql_server 'Conflicts: mariadb-common' # as on Ubuntu 26.04
            mysql_has_its_settings
            apt-get -qq purge quptime
            test ! -e /usr/lib/quptime
            apt-get -qq install --no-remove ./quptime_*.deb
            mysql_has_its_settings""")


def upgrade_and_autoremove(suite: str) -> None:
    with booted(suite, 1, build("bookworm", WITH_MARIADB_COMMON), build("bookworm", NEW)) as bed:
        node = bed.nodes[0]
        of_host = output("sh", "-c", "echo /usr/lib/$(uname -m)-linux-gnu/")

        def expect_logins_with(folder: str) -> None:
            expect_verified_logins(node, servers)
            mapped = sorted(path for path in libraries_of_a_login(node, servers["mysql"]) if "libmariadb" in path)
            print(f"# {mapped}")
            assert f"{folder}libmariadb.so.3" in mapped and all(path.startswith(folder) for path in mapped)

        install(node, WITH_MARIADB_COMMON)
        node.init()
        with databases_on(node) as servers:
            install(node, NEW)
            expect_logins_with(of_host)

            apt(node, "autoremove")
            expect_logins_with(BUNDLED)
            node.run("sh", "-ec", f"{STAND_INS} mysql_server; mysql_has_its_settings", timeout=300)

            apt(node, "purge mysql-server")
            apt(node, "install libmariadb3")
            expect_logins_with(of_host)


def test_parsec_needs_the_library_of_debian_13() -> None:
    """Only the package of the whole server has the server's plug-in."""
    port = harness.free_port()
    with bare_system("trixie") as root:
        run_script(root, build("bookworm", NEW), f"""
            apt-get -qq install ./quptime_*.deb mariadb-server-core mariadb-client-core
            cd /tmp
            apt-get -qq download mariadb-server
            dpkg-deb --extract mariadb-server_*.deb server
            options="--no-defaults --datadir=/tmp/data --user=root --innodb-log-file-size=4M"
            mariadb-install-db $options --skip-test-db >/dev/null
            mariadbd $options --socket=/tmp/mariadb --bind-address=127.0.0.1 --port={port} \\
                --plugin-dir="$(dirname "$(find /tmp/server /usr/lib/mysql -name auth_parsec.so)")" \\
                --plugin-load-add=auth_parsec &
            sql() {{ mariadb --no-defaults --socket=/tmp/mariadb -e "$1"; }}
            until sql 'DO 1'; do kill -0 $!; sleep 1; done
            sql "CREATE USER monitor IDENTIFIED VIA parsec USING PASSWORD('secret')"

            export QUPTIME_DIR=/tmp/node QUPTIME_SOCKET=/tmp/socket QUPTIME_BIND_PORT={harness.free_port()}
            QUPTIME_ADVERTISE=127.0.0.1:$QUPTIME_BIND_PORT QUPTIME_BIND_ADDR=127.0.0.1 quptimed --private-only &
            until quctl -q status --check=quorum; do kill -0 $!; sleep 1; done
            vote() {{
                echo secret | quctl --json=short check add mysql db 127.0.0.1:{port} --user monitor \\
                    --password-file - --insecure --dry-run
            }}
            vote | grep '"result":"ok"'
            dpkg --remove mariadb-client-core libmariadb3
            vote | grep '"result":"abstained".*login method'""")


def test_the_copy_has_its_licence_and_names_its_source() -> None:
    with bare_system("bookworm") as root:
        run_script(root, build("bookworm", NEW), r"""
            dpkg-deb --extract quptime_*.deb /tmp/quptime
            cd /tmp/quptime/usr/share/doc/quptime/libmariadb
            grep -q 'Files: libmariadb/' copyright
            source="$(dpkg-deb --field /build/quptime_*.deb Built-Using | tr -d ' ()')"
            grep -Fx "  apt-get source $source" README""")


def test_the_tools_keep_the_settings_of_mysql() -> None:
    """Some tests need packages of MariaDB itself."""
    with bare_system("bookworm") as root:
        run_script(root, ROOT / "tools", """
            mysql_server
            ./install-packages libmariadb-dev
            test -e /etc/mysql/mariadb.cnf
            mysql_has_its_settings""")


def test_a_build_beside_the_headers_of_mysql() -> None:
    """The part readme-root of tools/check-release runs the tests with such a copy of libmariadb on Debian 12."""
    with bare_system("trixie") as root, checkout() as source:
        run_script(root, source, """
            stand_in libmysqlclient-dev
            apt-get -qq install /opt/libmysqlclient-dev.deb
            mysql_server 'Conflicts: mariadb-common'
            tools/setup --quickstart
            tools/lib/build src/daemon/sql-client/quptime-probe
            ldd build/src/sql-client/quptime-probe | grep 'libmariadb.so.3 => /build/build/'
            build/src/sql-client/quptime-probe --version
            mysql_has_its_settings""")


if __name__ == "__main__":
    harness.main(globals() | for_each_suite(each_order_of_installation, upgrade_and_autoremove))
