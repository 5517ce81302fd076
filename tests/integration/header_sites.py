# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pages of a real nginx that add a header which HTTP/2 forbids, or which looks odd.
test_web.py probes them, and tests/cockpit/test_http2_headers.py opens them in browsers."""

from tls_servers import Servers

# The arguments of add_header, and the end of the cause.
REFUSED = {
    r'X-Policy "a;\n    b"': '"X-Policy" has a line break',
    r'X-Policy "a;\r\n\tb"': '"X-Policy" has a line break',
    r'X-Policy "a;\nb"': '"X-Policy" has a line break',
    r'X-Policy "a;\r\nb"': '"X-Policy" has a line break',
    r'X-Policy "a;\nX-Other: b"': '"X-Policy" has a line break',
    r'X-Policy "a;\n"': '"X-Policy" has a line break',
    r'X-Policy "a;\rb"': '"X-Policy" has a control character',
    'X-Policy "a\x01b"': '"X-Policy" has a control character',
    '"X Policy" a': '"X Policy" has an invalid name',
    '"X-Policy " a': '"X-Policy " has an invalid name',
    'X-Policy: a': '"X-Policy:" has an invalid name',
    'X-Policy:a b': '"X-Policy:a" has an invalid name',
    '“X-Policy” a': '"“X-Policy”" has an invalid name',
    '"" a': '"" has an invalid name',
    'Upgrade h2; add_header X-Policy: a': '"X-Policy:" has an invalid name',
    'Transfer-Encoding identity': '"Transfer-Encoding" is only for HTTP/1.1',
}
# libcurl rejects each of these for its Upgrade or its other header of HTTP/1.1.
OPENED = (
    'Upgrade h2',
    'Connection keep-alive',
    'Keep-Alive timeout=5',
    'Upgrade h2; add_header X-Policy "a "',
    'Upgrade h2; add_header X-Policy ":a: b"',
    r'Upgrade h2; add_header X-Policy "a\tb"',
    'Upgrade h2; add_header X_Odd.Name! grüß',
    'Upgrade h2; chunked_transfer_encoding on; ssi on',
)
HEADERS = (*REFUSED, *OPENED)


def path_of(header: str) -> str:
    return f"/{HEADERS.index(header)}"


def serve(servers: Servers) -> None:
    """The port "h2" has HTTP/2, and "h1" only HTTP/1.1. /to?URL redirects, with a header that libcurl rejects."""
    servers.issue("server")
    paths = "".join(f"{kind}_temp_path {servers.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    pages = "".join(f"location = {path_of(header)} {{ add_header {header}; return 200 Welcome; }}\n"
                    for header in HEADERS)
    servers.run("h2", "/usr/sbin/nginx", "-e", "stderr", "-c", servers.write("nginx.conf", f"""
        daemon off; master_process off; pid {servers.dir}/nginx.pid; events {{}}
        http {{ access_log off; {paths} default_type text/html;
            ssl_certificate server.crt; ssl_certificate_key server.key;
            server {{ listen 127.0.0.1:{servers.port("h1")} ssl; listen 127.0.0.1:{servers.port("h2")} ssl http2;
                location = / {{ return 200 Home; }}
                location = /to {{ add_header Upgrade h2; return 302 $args; }}
                {pages} }} }}"""))
