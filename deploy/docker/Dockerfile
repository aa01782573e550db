# One image for all kinds of processes. Build it in the unpacked archive: docker build -t muster:local .
# Its command is a kind of process, or `serve` for a whole server.
FROM debian:13-slim

LABEL org.opencontainers.image.title="Muster" org.opencontainers.image.licenses="Apache-2.0"

# Health checks need curl, and muster-secrets needs openssl. The JRE links its manual pages, which slim images lack.
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update \
    && apt-get install -y --no-install-recommends curl openjdk-25-jre-headless openssl \
    && rm -rf /var/lib/apt/lists/*

# A new volume gets the owner of the directory at which it is mounted.
RUN groupadd --gid 10001 muster \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/muster --shell /usr/sbin/nologin muster \
    && install -d -o muster -g muster -m 0700 /var/lib/muster /etc/muster/secrets

COPY lib /opt/muster/lib/
COPY muster muster-service muster-backup muster-secrets LICENSE sbom.cdx.json /opt/muster/
COPY conf /etc/muster/

ENV MUSTER_CONF=/etc/muster
ENV LANG=C.UTF-8
USER 10001:10001
WORKDIR /var/lib/muster
ENTRYPOINT ["/opt/muster/muster-service"]
CMD ["--help"]
