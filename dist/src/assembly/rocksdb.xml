<?xml version="1.0" encoding="UTF-8"?>
<!-- RocksDB's jar with the native libraries of the package's platforms only. scripts/lib/java.sh rejects the others. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
    <id>rocksdb</id>
    <formats>
        <format>jar</format>
    </formats>
    <includeBaseDirectory>false</includeBaseDirectory>
    <dependencySets>
        <dependencySet>
            <scope>provided</scope>
            <useProjectArtifact>false</useProjectArtifact>
            <useStrictFiltering>true</useStrictFiltering>
            <includes>
                <include>org.rocksdb:rocksdbjni</include>
            </includes>
            <unpack>true</unpack>
            <unpackOptions>
                <includes>
                    <include>org/**</include>
                    <include>librocksdbjni-linux64*.so</include>
                    <include>librocksdbjni-linux-aarch64*.so</include>
                    <include>librocksdbjni-osx-*.jnilib</include>
                </includes>
            </unpackOptions>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </dependencySet>
    </dependencySets>
</assembly>
