<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars of this peer, for scripts/dev/peers. No part of the build: nothing of Tidemark is compiled against them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.tidemark.peers</groupId>
    <artifactId>rheakv</artifactId>
    <version>0</version>
    <packaging>pom</packaging>

    <dependencies>
        <dependency>
            <groupId>com.alipay.sofa</groupId>
            <artifactId>jraft-rheakv-core</artifactId>
            <version>${rheakv.version}</version>
        </dependency>
    </dependencies>
</project>
