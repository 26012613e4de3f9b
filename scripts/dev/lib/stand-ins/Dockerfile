# A stand-in for apache/rocketmq, with its user, directories and Java 8. scripts/dev/lib/images.sh assembles the context.
ARG JRE_IMAGE
FROM ${JRE_IMAGE}
ARG ROCKETMQ_VERSION
ENV JAVA_HOME=/opt/java/openjdk ROCKETMQ_HOME=/home/rocketmq/rocketmq-${ROCKETMQ_VERSION}
ENV PATH=${JAVA_HOME}/jre/bin:$PATH
RUN groupadd --gid 3000 rocketmq && useradd --uid 3000 --gid 3000 --create-home rocketmq
COPY jre ${JAVA_HOME}/jre
COPY --chown=3000:3000 rocketmq ${ROCKETMQ_HOME}
USER rocketmq
WORKDIR ${ROCKETMQ_HOME}/bin
