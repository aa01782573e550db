<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-game-api</artifactId>
    <name>Muster game API</name>
    <description>The interfaces that authors of games implement, and the rehearsal for their unit tests.</description>

    <dependencies>
        <!-- The only dependency that a game gets, so that the jar of a game contains nothing of the nodes. -->
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
        <!-- Optional: only the bridges for games of release 022749e name its types, as those games do. -->
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-codecs</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>
</project>
