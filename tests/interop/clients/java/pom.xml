<!-- Only declares dependencies. Checks.java is compiled by javac. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>test.quorate</groupId>
  <artifactId>interop</artifactId>
  <version>0</version>
  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>0.8.8</version>
    </dependency>
    <!-- The latest patch of the Vert.x that jetcd uses. -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-grpc</artifactId>
      <version>4.5.35</version>
    </dependency>
  </dependencies>
</project>
