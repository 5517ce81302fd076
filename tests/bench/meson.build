# SPDX-License-Identifier: LGPL-2.1-or-later
# Short forms of some parts of tools/bench. They judge the bounds that need no other release.
bus_client = executable(
        'bus-client',
        'bus-client.c',
        include_directories: src_inc,
        dependencies: libsystemd,
)
bus_stall = executable(
        'bus-stall',
        'bus-stall.c',
        include_directories: src_inc,
        dependencies: [libsystemd, threads],
)
render = executable('render', 'render.c', dependencies: pure_dep)

# The daemon as it is built where libcurl uses OpenSSL, without a second build of all sources.
libcurl_openssl = cc.find_library(':libcurl.so.4', required: false)
if curl_tls == 'gnutls' and libcurl_openssl.found()
        executable(
                'quptimed-openssl',
                files('../../src/io/net/curl-openssl.c', '../../src/quptimed.c'),
                include_directories: src_inc,
                link_args: '-Wl,--allow-multiple-definition', # curl-openssl.c comes before curl-gnutls.c, and wins
                link_with: [libquptime_shell, libquptime_api, libquptime_pure],
                dependencies: [libcurl_openssl, dependency('openssl')] + shell_deps,
                build_by_default: false,
        )
endif

short_forms = {
        'detection': ['--checks', '15', '--cycles', '1'],
        'lists': ['--checks', '2500', '--rounds', '1'],
        'apply': ['--checks', '2500', '--rounds', '3', '--election', '3s'],
        'render': [],
}
foreach part, options : short_forms
        test(
                'bench-' + part,
                python,
                args: ['-B', files('run.py'), '--suite', part, options],
                suite: ['bench', 'plain'],
                is_parallel: false,
                timeout: 300,
                depends: [quptimed, quctl, bus_client, bus_stall, render],
                env: {'QUPTIME_BUILD': meson.project_build_root()},
        )
endforeach

test(
        'bench-medians',
        python,
        args: ['-B', files('test_rest.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
