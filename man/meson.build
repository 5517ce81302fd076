# SPDX-License-Identifier: LGPL-2.1-or-later
roff_pages = [
        'quctl.1',
        'quctl-json.7',
        'quptime-beat.1',
        'quptime-import.1',
        'quptime-journal.7',
        'quptime-probe.8',
        'quptime-runner.8',
        'quptime-templates.7',
        'quptime.service.8',
        'quptimed.8',
]
optional_pages = {'quptime-http.8': libsoup_server, 'quptime-applet.1': adwaita}
all_roff_pages = roff_pages + optional_pages.keys()
foreach page, library : optional_pages
        roff_pages += library.found() ? [page] : []
endforeach
roff_manuals = []
# configure_file() would also change backslashes before an at sign.
foreach page : roff_pages
        roff_manuals += custom_target(
                output: page,
                input: page,
                command: ['sed', '/^[.]TH /s/@VERSION@/' + meson.project_version() + '/', '@INPUT@'],
                capture: true,
                install: true,
                install_dir: get_option('mandir') / 'man' + page.split('.')[-1],
        )
endforeach

# the interfaces' XML is what the bus installs and what integrators read; this page is made of it
interfaces_manual = custom_target(
        'org.quptime1.5',
        output: 'org.quptime1.5',
        input: dbus_interfaces,
        command: [find_program('/usr/bin/python3'), files('interfaces.py'), meson.project_version(), '@INPUT@'],
        capture: true,
        install: true,
        install_dir: get_option('mandir') / 'man5',
)

# The lists of fields come from the tables in src/rules/model/. A cross build needs an exe_wrapper for that.
yaml_manuals = []
if meson.can_run_host_binaries()
        manual_fields = executable('fields', 'fields.c', dependencies: pure_dep)
        foreach page : ['quptime-cluster.yaml.5', 'quptime-node.yaml.5']
                yaml_manuals += custom_target(
                        page,
                        output: page,
                        input: page + '.in',
                        command: [manual_fields, meson.project_version(), '@INPUT@'],
                        capture: true,
                        install: true,
                        install_dir: get_option('mandir') / 'man5',
                )
        endforeach
endif

# These pages of docs/ are needed on a node, too.
page_manuals = []
foreach page, name : {
        'overview': 'quptime',
        'api': 'quptime-api',
        'channels': 'quptime-channels',
        'checks': 'quptime-checks',
        'customers': 'quptime-customers',
        'databases': 'quptime-databases',
        'git': 'quptime-git',
        'growing': 'quptime-growing',
        'history': 'quptime-history',
        'jobs': 'quptime-jobs',
        'maintenance': 'quptime-maintenance',
        'notifications': 'quptime-notifications',
        'notification-rules': 'quptime-notification-rules',
        'nodes': 'quptime-nodes',
        'operations': 'quptime-operations',
        'outages': 'quptime-outages',
        'plugins': 'quptime-plugins',
        'presets': 'quptime-presets',
        'probes': 'quptime-probes',
        'recovery': 'quptime-recovery',
        'servers': 'quptime-servers',
        'shell': 'quptime-shell',
        'single-sign-on': 'quptime-single-sign-on',
        'sites': 'quptime-sites',
        'status-page': 'quptime-status-page',
        'subscribers': 'quptime-subscribers',
        'targets': 'quptime-targets',
        'troubleshooting': 'quptime-troubleshooting',
        'upgrading': 'quptime-upgrading',
        'upgrading-older': 'quptime-upgrading-older',
        'web': 'quptime-web',
}
        page_manuals += custom_target(
                output: name + '.7',
                input: '../docs' / page + '.md',
                command: [find_program('/usr/bin/python3'), files('page.py'), meson.project_version(), '@INPUT@'],
                capture: true,
                install: true,
                install_dir: get_option('mandir') / 'man7',
        )
endforeach

# Released programs and manuals cite this name.
install_symlink('quptime-reports.7', pointing_to: 'quptime-history.7', install_dir: get_option('mandir') / 'man7')

# The manual for the browser. It is beside Cockpit's page, because slim images drop /usr/share/doc and /usr/share/man.
# It has all manuals, also those of programs that this build omits. Without mandoc, it has only the pages of docs/.
mandoc = find_program('mandoc', native: true, required: get_option('mandoc'))
reference = []
if mandoc.found()
        reference = ['--mandoc', mandoc, files(all_roff_pages), interfaces_manual, yaml_manuals]
endif
html_manual = custom_target(
        output: 'manual.html',
        depfile: 'manual.html.d',
        command: [find_program('/usr/bin/python3'), '-B', files('html_manual.py'), '@OUTPUT@', '--depfile=@DEPFILE@', reference],
        install: true,
        install_dir: get_option('datadir') / 'cockpit' / 'quptime',
)
