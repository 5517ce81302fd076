# SPDX-License-Identifier: LGPL-2.1-or-later
# No sanitizers: they need files, threads and terabytes of address space, which the confinement takes away.
probe_options = ['b_sanitize=none']
probe_confinement = files('confinement.c')
quptime_probe = executable(
        'quptime-probe',
        probe_confinement,
        files(
                '../../quptime-probe.c',
                'daemon.c',
                'given-socket.c',
                'mysql-error.c',
                'mysql-gate.c',
                'mysql-methods.c',
                'mysql-tls.c',
                'mysql.c',
                'postgres-error.c',
                'postgres.c',
        ),
        include_directories: src_inc,
        implicit_include_directories: false, # <mysql.h> is the library's
        dependencies: probe_deps,
        override_options: probe_options,
        install: true,
        install_dir: get_option('libexecdir'),
        install_rpath: get_option('probe_rpath'),
)
