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

    <artifactId>tidemark-client</artifactId>
    <name>Tidemark client</name>
    <description>The Java client of Tidemark, a replicated store of RocketMQ consumer offsets.</description>

    <dependencies>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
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
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- These tests mostly wait for deadlines, and most other modules wait for them. -->
                    <forkCount>4</forkCount>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- What the tests of other modules need. See the profile without-tests in the root pom.xml. -->
        <profile>
            <id>with-tests</id>
            <activation>
                <property>
                    <name>skipTests</name>
                    <value>!true</value>
                </property>
            </activation>
            <build>
                <plugins>
                    <!-- The tests of the command line use the same scripted node. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-jar-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>test-fixtures</id>
                                <goals>
                                    <goal>test-jar</goal>
                                </goals>
                                <configuration>
                                    <!-- Created even with -Dmaven.test.skip, because Maven resolves it all the same. -->
                                    <skip>false</skip>
                                    <includes>
                                        <include>**/ScriptedNode*.class</include>
                                    </includes>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
