# Adds a name server and a site's nodes to the manual's broker. Each node runs the files that bin/site wrote for its host.
x-node: &node
  image: localhost/tidemark-test/node
  pull_policy: never
  user: "0"
  mem_limit: 1536m
  healthcheck: {disable: true}
  environment:
    TIDEMARK_SERVERS: tm1:7911,tm2:7911,tm3:7911
    TIDEMARK_TLS_CA: /etc/tidemark/ca.crt
    TIDEMARK_ACCESS_KEY: ops
    TIDEMARK_SECRET_KEY_FILE: /etc/tidemark/ops.secret
  entrypoint: [sh, -c, "unset TIDEMARK_LISTEN_ADDRESS; exec server --config /etc/tidemark/n?.conf"]

services:
  tm1: {<<: *node, volumes: ["./site/n1:/etc/tidemark", "./site/n1:/etc/tidemark/tls"]}
  tm2: {<<: *node, volumes: ["./site/n2:/etc/tidemark", "./site/n2:/etc/tidemark/tls"]}
  tm3: {<<: *node, volumes: ["./site/n3:/etc/tidemark", "./site/n3:/etc/tidemark/tls"]}
  namesrv: {image: localhost/tidemark-test/rocketmq, pull_policy: never, command: [sh, mqnamesrv]}
  broker:
    image: localhost/tidemark-test/rocketmq
    pull_policy: never
    # The engine must not start the old container again after mqshutdown.
    restart: unless-stopped
    volumes: ["./store:/home/rocketmq/store"]

networks:
  default: {internal: true}
