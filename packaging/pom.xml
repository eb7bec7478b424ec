<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>quorate-packaging</artifactId>
  <name>Quorate packaging</name>
  <description>Writes the .deb, .rpm and .tar.gz packages to dist/target/packages</description>
  <properties>
    <quorate.release>1</quorate.release>
    <quorate.maintainer>Quorate maintainers &lt;quorate@example.org&gt;</quorate.maintainer>
    <!-- true: builds the installation tree, but no packages -->
    <quorate.quick>false</quorate.quick>
    <!-- yes: also cross-builds the packages for arm64 -->
    <quorate.arm64>no</quorate.arm64>
  </properties>
  <dependencies>
    <dependency>
      <!-- The packages bundle all dependencies but the provided ones. -->
      <groupId>org.quorate</groupId>
      <artifactId>quorate-dist</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>quorate-conga</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>quorate-arbiter</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Its Commons Compress also writes the .deb and the .tar.gz. -->
      <groupId>org.eclipse.packager</groupId>
      <artifactId>packager-rpm</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.cyclonedx</groupId>
      <artifactId>cyclonedx-core-java</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Conga's manifest names its libraries as they lie in the installed tree, not in the build. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <skip>${quorate.quick}</skip>
        </configuration>
        <executions>
          <execution>
            <id>packager-classpath</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <excludeGroupIds>org.quorate,ch.qos.logback</excludeGroupIds>
              <outputFile>${project.build.directory}/packager.classpath</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>bundled-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>list</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/bundled-libraries</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${quorate.quick}</skip>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/src/main/packages/build.sh</argument>
                <argument>${quorate.root}</argument>
                <argument>${project.version}-${quorate.release}</argument>
                <argument>${project.build.outputTimestamp}</argument>
                <argument>${quorate.maintainer}</argument>
                <argument>${quorate.arm64}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
