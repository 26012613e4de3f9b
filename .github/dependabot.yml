version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/*]
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    # pom.xml and HACKING.md give the reasons.
    ignore:
      - dependency-name: io.tidemark:*
      - dependency-name: org.apache.rocketmq:*
      - dependency-name: com.google.protobuf:protobuf-java
      - dependency-name: io.netty:*
        versions: ["[4.2,)"]
      - dependency-name: com.alipay.sofa:hessian
        versions: ["[4,)"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: monthly
