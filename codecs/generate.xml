<?xml version="1.0" encoding="UTF-8"?>
<!-- Generates the codecs from the schemas. pom.xml calls it when a schema is newer than the codecs. -->
<project name="generate-codecs">
    <property name="generator.classes" value="${sbe.output}/../../generator-classes"/>
    <target name="uptodate">
        <uptodate property="codecs.fresh" targetfile="${sbe.output}/.stamp">
            <srcfiles dir="${basedir}/src/main/sbe" includes="*.xml"/>
            <srcfiles dir="${basedir}/src/generator/java" includes="**/*.java"/>
            <srcfiles dir="${basedir}" includes="generate.xml"/>
        </uptodate>
    </target>
    <target name="generate" depends="uptodate" unless="codecs.fresh">
        <delete dir="${sbe.output}"/>
        <mkdir dir="${sbe.output}"/>
        <java classname="uk.co.real_logic.sbe.SbeTool" fork="true" failonerror="true" classpath="${sbe.classpath}">
            <jvmarg line="--add-opens java.base/jdk.internal.misc=ALL-UNNAMED ${jvm.options.quick}"/>
            <sysproperty key="sbe.output.dir" value="${sbe.output}"/>
            <sysproperty key="sbe.target.language" value="Java"/>
            <sysproperty key="sbe.validation.stop.on.error" value="true"/>
            <sysproperty key="sbe.validation.warnings.fatal" value="true"/>
            <sysproperty key="sbe.java.generate.interfaces" value="false"/>
            <!-- A value of a later version is SBE_UNKNOWN, and never an exception. -->
            <sysproperty key="sbe.decode.unknown.enum.values" value="true"/>
            <!-- The intermediate representation of the schema, for SBE's tools and for our generator. -->
            <sysproperty key="sbe.generate.ir" value="true"/>
            <arg value="${basedir}/src/main/sbe/muster.xml"/>
            <arg value="${basedir}/src/main/sbe/samples.xml"/>
        </java>
        <!-- Our own generator: frame checks, printers, the sentences of refusals, and the requests of the Java SDK. -->
        <mkdir dir="${generator.classes}"/>
        <javac srcdir="${basedir}/src/generator/java" destdir="${generator.classes}" classpath="${sbe.classpath}"
               release="${maven.compiler.release}" encoding="UTF-8" includeantruntime="false"/>
        <java classname="io.muster.codecs.generator.FrameGenerator" fork="true" failonerror="true"
              classpath="${generator.classes}:${sbe.classpath}">
            <jvmarg line="--add-opens java.base/jdk.internal.misc=ALL-UNNAMED ${jvm.options.quick}"/>
            <arg value="${sbe.output}"/>
            <arg value="${basedir}/src/main/sbe/muster.xml"/>
            <arg value="${basedir}/src/main/sbe/samples.xml"/>
        </java>
        <touch file="${sbe.output}/.stamp"/>
    </target>
</project>
