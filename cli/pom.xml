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

    <artifactId>tidemark-cli</artifactId>
    <name>Tidemark command line</name>
    <description>The tidemark command.</description>

    <dependencies>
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
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-client</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-csv</artifactId>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-clean-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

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
                <!-- For ScriptedNode. -->
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-client</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
