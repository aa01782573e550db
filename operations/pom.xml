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
    <artifactId>muster-operations</artifactId>
    <name>Muster operations</name>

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
            <artifactId>muster-game-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-match</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-master</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-session</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-game</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-world</artifactId>
            <scope>runtime</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
            </resource>
        </resources>
    </build>
</project>
