<?xml version="1.0" encoding="UTF-8"?>
<!-- The package of the SDK for TypeScript. It has the committed bundle, so that building Muster needs no Node.js. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
    <id>npm</id>
    <formats>
        <format>tgz</format>
    </formats>
    <baseDirectory>package</baseDirectory>
    <fileSets>
        <fileSet>
            <directory>${project.basedir}/typescript/bundle</directory>
            <outputDirectory/>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
        <fileSet>
            <directory>${project.basedir}/typescript</directory>
            <outputDirectory/>
            <includes>
                <include>README.md</include>
                <include>src/**</include>
            </includes>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
    </fileSets>
</assembly>
