<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.tidemark</groupId>
        <artifactId>tidemark</artifactId>
        <version>0.9.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>tidemark-fuzz</artifactId>
    <name>Tidemark fuzz</name>
    <description>Fuzz tests for all parsers of untrusted input.</description>

    <properties>
        <forkCount>1</forkCount>
        <!-- 1: generate new inputs; 0: replay the saved inputs deterministically. -->
        <fuzz>0</fuzz>
        <!-- Time limit and input limit for each test. An input limit of 0 means unlimited. -->
        <fuzz.duration>10s</fuzz.duration>
        <fuzz.inputs>0</fuzz.inputs>
        <!-- Random seed; 0 picks a new seed for each run. -->
        <fuzz.seed>0</fuzz.seed>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-raft</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-table</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer-junit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <testResources>
            <testResource>
                <directory>src/test/resources</directory>
            </testResource>
            <!-- Seed inputs: data written by every released version and by RocketMQ. -->
            <testResource>
                <directory>../../table/src/test/resources</directory>
                <includes>
                    <include>golden/**</include>
                </includes>
            </testResource>
            <testResource>
                <directory>../../core/src/test/resources</directory>
                <includes>
                    <include>golden/**</include>
                </includes>
            </testResource>
        </testResources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- Where Jazzer saves inputs that increased coverage or failed. -->
                    <workingDirectory>${project.build.directory}</workingDirectory>
                    <systemPropertyVariables>
                        <JAZZER_FUZZ>${fuzz}</JAZZER_FUZZ>
                        <jazzer.max_duration>${fuzz.duration}</jazzer.max_duration>
                        <jazzer.max_executions>${fuzz.inputs}</jazzer.max_executions>
                        <!-- libFuzzer arguments; the first is a placeholder for the program name. -->
                        <jazzer.internal.arg.0>fuzz</jazzer.internal.arg.0>
                        <jazzer.internal.arg.1>-seed=${fuzz.seed}</jazzer.internal.arg.1>
                        <!-- Only coverage in these classes guides the fuzzer; libraries have their own fuzz tests. -->
                        <jazzer.instrument>io.tidemark.**</jazzer.instrument>
                        <!-- Disables logging, which would print a line for each rejected input. -->
                        <slf4j.provider>org.slf4j.helpers.NOP_FallbackServiceProvider</slf4j.provider>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Jazzer fuzzes one test per JVM, while one JVM can replay the seeds of all tests. -->
        <profile>
            <id>fuzzing</id>
            <activation>
                <property>
                    <name>fuzz</name>
                    <value>1</value>
                </property>
            </activation>
            <properties>
                <forkCount>2</forkCount>
                <reuseForks>false</reuseForks>
            </properties>
        </profile>
    </profiles>
</project>
