<?xml version="1.0" encoding="UTF-8"?>
<!-- Not part of the build. The scenarios use it to copy one RocketMQ release, with the libraries that RocketMQ chose for
     it, into a directory. It has no parent, because Tidemark's dependency management would replace those libraries.
     The caller passes the versions from the root pom.xml. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-scenarios-distribution</artifactId>
    <version>0</version>
    <packaging>pom</packaging>

    <profiles>
        <profile>
            <id>server</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-broker</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
                <!-- Brings the controller in version 5. -->
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-namesrv</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>broker</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-broker</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>client</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-client</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>container</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-container</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>proxy</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-proxy</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>grpc-client</id>
            <dependencies>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-client-java</artifactId>
                    <version>${distribution.version}</version>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
