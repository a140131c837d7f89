version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven-plugins:
        patterns: ["org.apache.maven.plugins:*", "*-maven-plugin"]
    ignore:
      # The tests compare Paddock with these exact versions.
      - dependency-name: "org.apache.zookeeper:*"
      # Later versions do not run on Java 17.
      - dependency-name: com.google.errorprone:error_prone_core
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
