# SPDX-License-Identifier: LGPL-2.1-or-later
# One line per target: `[name, sources, dependency]`, and how often each input is cut where a run is dear; its corpus
# lies in corpus/NAME. Everywhere a target is a
# test that replays its corpus; where the compiler has libFuzzer, fuzz-NAME is a fuzzer as well (tools/fuzz).
fuzz_targets = [
        ['bus', files('fuzz-bus.c'), bus_test_dep, '20'],
        ['calendar', files('fuzz-calendar.c'), pure_dep],
        ['change', files('fuzz-change.c'), pure_dep],
        ['codec', files('fuzz-codec.c'), pure_dep],
        ['connection-string', files('fuzz-connection-string.c'), pure_dep],
        ['beat-key', files('fuzz-beat-key.c'), pure_dep],
        ['credential', files('fuzz-credential.c'), shell_dep],
        ['dictionary', files('fuzz-dictionary.c'), shell_dep],
        ['dns', files('fuzz-dns.c'), shell_dep],
        ['expectation', files('fuzz-expectation.c'), pure_dep],
        ['frame', files('fuzz-frame.c'), pure_dep],
        ['guard', files('fuzz-guard.c'), pure_dep],
        ['handedit', files('fuzz-handedit.c'), pure_dep],
        ['history', files('fuzz-history.c'), shell_dep, '20'],
        ['grpc', files('fuzz-grpc.c'), shell_dep],
        ['grpc-call', files('fuzz-grpc-call.c'), shell_dep],
        ['http', files('fuzz-http.c'), shell_dep],
        ['icmp', files('fuzz-icmp.c'), shell_dep],
        ['join', files('fuzz-join.c'), shell_dep],
        ['login', files('fuzz-login.c'), shell_dep],
        ['mail', files('fuzz-mail.c'), shell_dep],
        ['mark', files('fuzz-mark.c'), shell_dep],
        ['message', files('fuzz-message.c'), shell_dep],
        ['mongodb', files('fuzz-mongodb.c'), shell_dep],
        ['mqtt', files('fuzz-mqtt.c'), shell_dep],
        ['page', files('fuzz-page.c'), pure_dep, '20'],
        ['phrases', files('fuzz-phrases.c'), pure_dep, '20'],
        ['plugin', files('fuzz-plugin.c'), pure_dep],
        ['consensus', files('fuzz-consensus.c'), pure_dep],
        ['template', files('fuzz-template.c'), pure_dep],
        ['yaml', files('fuzz-yaml.c'), pure_dep],
        ['preset', files('fuzz-preset.c'), shell_dep],
        ['proxy', files('fuzz-proxy.c'), shell_dep],
        ['rdap', files('fuzz-rdap.c'), shell_dep],
        ['redis', files('fuzz-redis.c'), shell_dep],
        ['relay', files('fuzz-relay.c'), shell_dep],
        ['response', files('fuzz-response.c'), shell_dep],
        ['starttls', files('fuzz-starttls.c'), shell_dep],
        ['store', files('fuzz-store.c'), shell_dep],
        ['text', files('fuzz-text.c'), shell_dep],
        ['timestamp', files('fuzz-timestamp.c'), pure_dep],
        ['session', files('fuzz-session.c'), shell_dep],
        ['token', files('fuzz-token.c'), shell_dep],
        ['value', files('fuzz-value.c'), pure_dep],
]
if libsoup_server.found()
        fuzz_targets += [['api', files('fuzz-api.c'), http_dep], ['route', files('fuzz-route.c'), http_dep]]
endif

has_libfuzzer = cc.get_id() == 'clang' and cc.links(
        'int LLVMFuzzerTestOneInput(const char *data, unsigned long size) { return 0; }',
        args: ['-fsanitize=fuzzer'],
        name: 'libFuzzer',
)

fuzz_replay = static_library('replay', 'replay.c', dependencies: glib, override_options: ['optimization=0'])
foreach t : fuzz_targets
        test(
                'fuzz-' + t[0],
                executable(
                        'replay-' + t[0],
                        t[1],
                        link_with: fuzz_replay,
                        dependencies: t[2],
                        override_options: ['optimization=0'], # compiles faster
                ),
                suite: 'unit',
                args: [meson.current_source_dir() / 'corpus' / t[0]] + (t.length() > 3 ? [t[3]] : []),
                timeout: 600,
        )
        if has_libfuzzer
                executable(
                        'fuzz-' + t[0],
                        t[1],
                        dependencies: t[2],
                        c_args: ['-fsanitize=fuzzer-no-link'],
                        link_args: ['-fsanitize=fuzzer'],
                        build_by_default: false,
                )
        endif
endforeach
