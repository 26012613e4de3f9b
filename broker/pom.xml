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

    <artifactId>tidemark-broker</artifactId>
    <name>Tidemark broker plug-in</name>
    <description>A plug-in that keeps a RocketMQ broker's consumer offsets in Tidemark.</description>

    <properties>
        <!-- RocketMQ brokers still run on Java 8. -->
        <maven.compiler.release>8</maven.compiler.release>
        <maven.compiler.testRelease>17</maven.compiler.testRelease>
    </properties>

    <!-- The jar is copied into a broker's lib/ on its own, so no dependency may have compile or runtime scope. -->
    <dependencies>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-table</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-advice</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.rocketmq</groupId>
            <artifactId>rocketmq-broker</artifactId>
            <scope>provided</scope>
            <exclusions>
                <!-- A second provider of SLF4J. -->
                <exclusion>
                    <groupId>io.github.aliyunmq</groupId>
                    <artifactId>rocketmq-shaded-slf4j-api-bridge</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>org.slf4j</groupId>
                    <artifactId>jul-to-slf4j</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit5</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.jetbrains.lincheck</groupId>
            <artifactId>lincheck</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <compilerArgs combine.children="append">
                        <!-- JDK 20 and newer warn that release 8 is obsolete. -->
                        <arg>-Xlint:-options</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifest>
                            <mainClass>io.tidemark.broker.selftest.SelfTest</mainClass>
                        </manifest>
                    </archive>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <!-- RocketMQ's classes write their logs there. -->
                        <user.home>${project.build.directory}</user.home>
                    </systemPropertyVariables>
                </configuration>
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
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-testkit</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
        <!-- For the tests tagged "slow". Without this profile, the module need not wait for the server's tests. -->
        <profile>
            <id>slow</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <dependencies>
                <!-- Needed only to start real nodes from its build output; no code here compiles against it. -->
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-server</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <!-- Mutation tests of the classes that decide which offset a broker uses; see HACKING.md. -->
        <profile>
            <id>mutations</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.pitest</groupId>
                        <artifactId>pitest-maven</artifactId>
                        <version>${pitest-maven.version}</version>
                        <dependencies>
                            <dependency>
                                <groupId>org.pitest</groupId>
                                <artifactId>pitest-junit5-plugin</artifactId>
                                <version>${pitest-junit5-plugin.version}</version>
                            </dependency>
                        </dependencies>
                        <configuration>
                            <targetClasses>
                                <param>io.tidemark.broker.sync.decision.*</param>
                                <param>io.tidemark.broker.sync.lineage.*</param>
                                <param>io.tidemark.broker.sync.master.ClaimAcquirer</param>
                                <param>io.tidemark.broker.sync.master.Merge</param>
                                <param>io.tidemark.broker.sync.master.MergeReport</param>
                                <param>io.tidemark.broker.sync.master.Preload</param>
                                <param>io.tidemark.broker.sync.port.Sender</param>
                                <param>io.tidemark.broker.sync.reset.*</param>
                                <param>io.tidemark.broker.sync.slave.MasterCopies</param>
                                <param>io.tidemark.broker.sync.slave.ServedResets</param>
                                <param>io.tidemark.broker.sync.table.EarlyRequests*</param>
                                <param>io.tidemark.broker.sync.term.Standby</param>
                                <param>io.tidemark.broker.survivor.*</param>
                            </targetClasses>
                            <targetTests>
                                <param>io.tidemark.broker.host.offsets.SavedOffsetsTest</param>
                                <param>io.tidemark.broker.sync.*</param>
                                <param>io.tidemark.broker.simulation.*</param>
                                <param>io.tidemark.broker.survivor.*</param>
                            </targetTests>
                            <!-- These take seconds for each mutant. -->
                            <excludedTestClasses>
                                <param>*LincheckTest</param>
                                <param>*.ReplicatorTest</param>
                                <param>*.ResetSimulationTest</param>
                                <param>*.SimulationTest</param>
                            </excludedTestClasses>
                            <jvmArgs>
                                <arg>-XX:TieredStopAtLevel=1</arg>
                                <arg>-XX:+UseSerialGC</arg>
                            </jvmArgs>
                            <outputFormats>HTML,CSV</outputFormats>
                            <mutationThreshold>90</mutationThreshold>
                        </configuration>
                        <executions>
                            <execution>
                                <phase>test-compile</phase>
                                <goals>
                                    <goal>mutationCoverage</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
