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

    <artifactId>tidemark-dist</artifactId>
    <packaging>pom</packaging>
    <name>Tidemark dist</name>
    <description>The release package, target/tidemark-VERSION.tar.gz in the project root. Built by scripts/package.</description>

    <properties>
        <forkCount>1</forkCount>
    </properties>

    <dependencies>
        <!-- The package separates the command line's dependencies (scope compile) from server-only ones (scope
             provided). Shared dependencies have scope compile. -->
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-server</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
        <!-- The plug-ins are on none of the package's class paths. -->
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-rocketmq</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.tidemark</groupId>
            <artifactId>tidemark-broker</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>license-maven-plugin</artifactId>
                <version>${license-maven-plugin.version}</version>
                <executions>
                    <execution>
                        <id>licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>add-third-party</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                            <acceptPomPackaging>true</acceptPomPackaging>
                            <excludedGroups>io\.tidemark</excludedGroups>
                            <excludedScopes>test</excludedScopes>
                            <!-- The build fails on a library with any other licence, or with none. Review the
                                 licence first, and add its text to src/licenses unless the jar contains it. -->
                            <failOnMissing>true</failOnMissing>
                            <failOnBlacklist>true</failOnBlacklist>
                            <includedLicenses>
                                <includedLicense>Apache-2.0</includedLicense>
                                <includedLicense>BSD-3-Clause</includedLicense>
                                <includedLicense>CC0-1.0</includedLicense>
                                <includedLicense>EPL-2.0</includedLicense>
                                <includedLicense>MIT</includedLicense>
                            </includedLicenses>
                            <!-- The first name is canonical; the others are its aliases. -->
                            <licenseMerges>
                                <licenseMerge>Apache-2.0|Apache 2.0|Apache License 2.0|Apache License, Version 2.0|The Apache License, Version 2.0</licenseMerge>
                                <licenseMerge>Apache-2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                                <licenseMerge>BSD-3-Clause|BSD</licenseMerge>
                                <licenseMerge>CC0-1.0|Public Domain, per Creative Commons CC0</licenseMerge>
                                <licenseMerge>MIT|The MIT License</licenseMerge>
                            </licenseMerges>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- Maven skips this goal in offline mode (-o), so the package cannot be assembled offline. -->
            <plugin>
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
                <version>${cyclonedx-maven-plugin.version}</version>
                <executions>
                    <execution>
                        <id>bill-of-materials</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>makeBom</goal>
                        </goals>
                        <configuration>
                            <projectType>application</projectType>
                            <outputFormat>json</outputFormat>
                            <outputName>bom</outputName>
                            <skipAttach>true</skipAttach>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-clean-plugin</artifactId>
            </plugin>
            <!-- target/lib holds the command line's jars, and target/lib/server the additional jars for a node. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>node-class-path</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>provided</includeScope>
                            <excludeArtifactIds>tidemark-broker,tidemark-rocketmq,rocksdbjni</excludeArtifactIds>
                            <outputDirectory>${project.build.directory}/lib/server</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-assembly-plugin</artifactId>
                <version>${maven-assembly-plugin.version}</version>
                <executions>
                    <execution>
                        <id>rocksdb</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>
                                <descriptor>src/assembly/rocksdb.xml</descriptor>
                            </descriptors>
                            <outputDirectory>${project.build.directory}/lib/server</outputDirectory>
                            <finalName>rocksdbjni-${rocksdb.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <attach>false</attach>
                        </configuration>
                    </execution>
                    <execution>
                        <id>package</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>
                                <descriptor>src/assembly/package.xml</descriptor>
                            </descriptors>
                            <outputDirectory>${project.basedir}/../target</outputDirectory>
                            <finalName>tidemark-${project.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <attach>false</attach>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The tests need the package, so they run after packaging. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>package-test-compile</id>
                        <phase>test-compile</phase>
                        <goals>
                            <goal>testCompile</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <id>package-test</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <systemPropertyVariables>
                                <!-- Silences the test's own logging; the node's log is sufficient. -->
                                <slf4j.provider>org.slf4j.helpers.NOP_FallbackServiceProvider</slf4j.provider>
                                <slf4j.internal.verbosity>WARN</slf4j.internal.verbosity>
                                <tidemark.package>${project.basedir}/../target/tidemark-${project.version}.tar.gz</tidemark.package>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- What the tests need of other modules. See the profile without-tests in the root pom.xml. -->
        <profile>
            <id>with-tests</id>
            <activation>
                <property>
                    <name>!withoutTests</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.tidemark</groupId>
                    <artifactId>tidemark-testkit</artifactId>
                    <scope>test</scope>
                </dependency>
                <!-- BrokerLoad compiles against these. Their dependencies could change which libraries are packaged. -->
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-client</artifactId>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-common</artifactId>
                    <version>${rocketmq.version}</version>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>org.apache.rocketmq</groupId>
                    <artifactId>rocketmq-remoting</artifactId>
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
    </profiles>
</project>
