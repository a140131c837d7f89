<?xml version="1.0" encoding="UTF-8"?>
<!-- Of the server that runs in a test's own process: what it must say goes to the tests as values. -->
<configuration>
  <root level="OFF" />
</configuration>
