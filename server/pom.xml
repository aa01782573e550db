<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.6.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-server</artifactId>
    <name>Muster server</name>

    <properties>
        <test.processes>2</test.processes>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-codecs</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-node</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-master</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-session</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-game</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-match</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-world</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-operations</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-replay-tools</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-admin</artifactId>
        </dependency>
        <dependency>
            <groupId>org.brotli</groupId>
            <artifactId>dec</artifactId>
        </dependency>
        <dependency>
            <groupId>org.shredzone.acme4j</groupId>
            <artifactId>acme4j-client</artifactId>
        </dependency>
        <!-- Annotations of acme4j, without which the compiler warns. -->
        <dependency>
            <groupId>com.github.spotbugs</groupId>
            <artifactId>spotbugs-annotations</artifactId>
            <scope>provided</scope>
        </dependency>
        <!-- Annotations of Vert.x, without which the compiler warns. -->
        <dependency>
            <groupId>io.vertx</groupId>
            <artifactId>vertx-codegen-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.vertx</groupId>
            <artifactId>vertx-codegen-json</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>
</project>
