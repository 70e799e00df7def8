<?xml version="1.0" encoding="UTF-8"?>
<!-- Finds the commit of the sources for the root pom, and writes it into the file ${record}. In Ant, the
     first value of a property wins. -->
<project name="commit" default="record" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <target name="record">
    <dirname property="here" file="${ant.file.commit}"/>

    <!-- "git archive" writes the commit into this file. -->
    <loadfile property="archived" srcFile="${here}/commit">
      <filterchain>
        <striplinebreaks/>
      </filterchain>
    </loadfile>
    <condition property="talma.commit" value="${archived}">
      <matches string="${archived}" pattern="^[0-9a-f]{40}"/>
    </condition>

    <!-- With an explicit folder, git does not search for a repository that encloses the sources. -->
    <available property="isCheckout" file="${here}/../.git"/>
    <exec if:set="isCheckout" unless:set="talma.commit" executable="git" outputproperty="head"
          errorproperty="ignored" failifexecutionfails="false">
      <arg value="--git-dir=${here}/../.git"/>
      <arg line="rev-parse HEAD"/>
    </exec>
    <condition property="talma.commit" value="${head}" else="unknown">
      <matches string="${head}" pattern="^[0-9a-f]{40}"/>
    </condition>

    <!-- Maven keeps an old jar if only its manifest would change. -->
    <property name="lines" value="talma.release=${talma.release}&#10;talma.commit=${talma.commit}&#10;"/>
    <condition property="isCurrent">
      <and>
        <available file="${record}"/>
        <resourcecontains resource="${record}" substring="${lines}"/>
      </and>
    </condition>
    <delete unless:set="isCurrent" file="${jar}"/>
    <echo unless:set="isCurrent" file="${record}" message="${lines}"/>
  </target>
</project>
