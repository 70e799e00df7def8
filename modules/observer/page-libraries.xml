<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies the two JavaScript libraries of the page into ${classes}, with their licences. They come from
     npm, in the versions of package-lock.json. -->
<project name="page-libraries" default="copy">
  <dirname property="here" file="${ant.file.page-libraries}"/>
  <uptodate property="isInstalled" srcfile="${here}/package-lock.json"
            targetfile="${packages}/node_modules/.package-lock.json"/>
  <condition property="npm" value="npm.cmd" else="npm">
    <os family="windows"/>
  </condition>

  <!-- In a folder of its own, because the checks of the scripts install their packages beside package.json. -->
  <target name="install" unless="isInstalled">
    <copy todir="${packages}" overwrite="true">
      <fileset dir="${here}" includes="package.json,package-lock.json"/>
    </copy>
    <exec executable="${npm}" dir="${packages}" failifexecutionfails="false"
          resultproperty="status" outputproperty="output">
      <arg line="ci --omit=dev --ignore-scripts --no-audit --no-fund --loglevel=error"/>
    </exec>
    <property name="output" value="The command was not found."/>
    <fail message="npm could not install the libraries of the observer's page. The build needs Node.js 26 with npm on the PATH. ${output}">
      <condition>
        <not>
          <equals arg1="${status}" arg2="0"/>
        </not>
      </condition>
    </fail>
  </target>

  <target name="copy" depends="install">
    <property name="from" location="${packages}/node_modules"/>
    <property name="page" location="${classes}/dev/talma/observer/page"/>
    <copy file="${from}/preact/dist/preact.mjs" tofile="${page}/preact.js"/>
    <copy file="${from}/preact/LICENSE" tofile="${classes}/META-INF/licenses/preact.txt"/>
    <copy file="${from}/uplot/dist/uPlot.esm.js" tofile="${page}/uplot.js"/>
    <copy file="${from}/uplot/dist/uPlot.min.css" tofile="${page}/uplot.css"/>
    <copy file="${from}/uplot/LICENSE" tofile="${classes}/META-INF/licenses/uplot.txt"/>
  </target>
</project>
