# From the root of the repository: docker build -f deploy/Dockerfile -t quorate:local .
FROM node:26-bookworm-slim AS build
WORKDIR /source
COPY . .
RUN mkdir /packed \
  && npm pack --pack-destination /packed \
  && npm install --global --ignore-scripts --prefix /opt/quorate /packed/quorate-*.tgz
# RocksDB is an optional dependency, which npm leaves out in silence if it cannot get it.
RUN cd /opt/quorate/lib/node_modules/quorate \
  && node --input-type=module --eval "(await import('quorate/engine-rocksdb')).rocksdb()"

FROM node:26-bookworm-slim
COPY --from=build /opt/quorate /opt/quorate
COPY --chmod=755 deploy/entrypoint.sh /opt/quorate/entrypoint.sh
RUN install -d -o 1000 -g 1000 /var/lib/quorate
# The data directory is a subdirectory, because the volume's root may belong to another user and contain lost+found.
ENV PATH=/opt/quorate/bin:$PATH QUORATE_DEFAULT_DATA_DIR=/var/lib/quorate/data
# The user is numeric, because Kubernetes cannot verify runAsNonRoot for a user name.
USER 1000:1000
VOLUME /var/lib/quorate
EXPOSE 2379 2380 2281 2888 8500 8300 8000 8100
ENTRYPOINT ["/opt/quorate/entrypoint.sh"]
CMD ["kv"]
