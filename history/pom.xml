<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.tidemark</groupId>
        <artifactId>tidemark</artifactId>
        <version>0.9.0</version>
    </parent>

    <artifactId>tidemark-history</artifactId>
    <name>Tidemark history</name>
    <description>The offset table's past, which a node derives from the applied entries.</description>

    <dependencies>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-raft</artifactId>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-table</artifactId>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-advice</artifactId>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <profiles>
        <!-- What the tests need of other modules. See the profile without-tests in the root pom.xml. -->
        <profile>
            <id>with-tests</id>
            <activation>
                <property>
                    <name>skipTests</name>
                    <value>!true</value>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-testkit</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-raft</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
