# Overrides compose.yaml: the images of scripts/dev/test-image, no swap, no route out and no port on the host.
x-image: &image
  image: localhost/tidemark-test/node
  pull_policy: never

services:
  n1: {<<: *image, memswap_limit: 1536m, ports: !reset []}
  n2: {<<: *image, memswap_limit: 1536m, ports: !reset []}
  n3: {<<: *image, memswap_limit: 1536m, ports: !reset []}
  form: *image
  namesrv: {image: localhost/tidemark-test/rocketmq, pull_policy: never}
  broker: {image: localhost/tidemark-test/broker, pull_policy: never}

  # Runs a class of the tests. The timeout ends it if the test cannot.
  application:
    <<: *image
    profiles: [application]
    user: "0"
    healthcheck: {disable: true}
    volumes: ["$TREE/dist/target/test-classes:/classes:ro", ".:/project:ro"]
    entrypoint:
      [timeout, 1h, java, -Xmx256m, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
       -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider,
       -cp, "/classes:/opt/tidemark/lib/*:/project/rocketmq/*"]

networks:
  default: {internal: true}
