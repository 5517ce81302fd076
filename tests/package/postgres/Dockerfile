# SPDX-License-Identifier: LGPL-2.1-or-later
# Debian's PostgreSQL with the defaults of the image "postgres": no TLS, and a password by SCRAM from any other host.
# It also logs each login, so that a test sees when the password was sent.
FROM docker.io/library/debian:13-slim
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql && \
    ln -s /usr/lib/postgresql/*/bin /opt/postgres
ENV PATH=/opt/postgres:/usr/bin PGDATA=/var/lib/postgresql/data
USER postgres
CMD echo "$POSTGRES_PASSWORD" | initdb --no-sync --pwfile=/dev/stdin && \
    echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf" && \
    exec postgres -c listen_addresses='*' -c log_connections=on
