package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.tests.tools.scripts.Outcome;
import io.paddock.tests.tools.scripts.WithOneServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * As root, the scripts of the Debian package use nothing that the service's user controls. Here that user is {@code nobody}, and owns
 * {@code etc}, {@code log} and {@code lib}. The configuration {@code one} belongs to root.
 */
@EnabledOnOs(OS.LINUX)
class PackageAsRootTest extends WithOneServer {

    @BeforeEach
    void layOutThePackage() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        assertThat(shell("""
                sed -i "s|= /usr/share/paddock|= '$0'|; s|id -G paddock|id -G nobody|" "$0"/bin/*
                rm -rf "$0/logs"
                cp -r "$0/conf" "$0/defaults"
                mv "$0/conf" etc
                mkdir -p log lib etc/jdk/bin
                ln -s "$PWD/etc" "$0/conf"
                ln -s "$PWD/log" "$0/logs"
                cp one/zoo.cfg etc
                echo "JAVA_HOME=$PWD/etc/jdk" >etc/java.env
                printf '#!/bin/sh\\ntouch %s/ran\\n' "$PWD" >etc/jdk/bin/java
                chmod +x etc/jdk/bin/java
                chown -R nobody etc log lib
                """)).isEqualTo(new Outcome(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "paddock status",
                "paddock doctor etc",
                "zkDoctor.sh \"$0/conf/zoo.cfg\"",
                "zkDoctor.sh --config etc one",
                "zkDoctor.sh -config=etc one",
                "zkDoctor.sh --source-env --config one etc/zoo.cfg",
                "ln -s ../etc/java.env one; zkDoctor.sh one",
                "chown root etc; paddock --version",
                "cp -r one lib; ln -s lib/one link; paddock --config link --version",
                "chgrp $(id -g nobody) one; chmod g+w one; paddock --config one --version",
                "chmod 1777 one; paddock --config one --version",
                "zkServer.sh --config one start etc/zoo.cfg",
                "ZOO_LOG_DIR=log zkServer.sh --config one start",
                "ZOOPIDFILE=lib/server.pid zkServer.sh --config one start",
                "ln -s ../lib one/data; timeout 60 zkServer.sh --config one start-foreground",
                "ln -s ../lib one/data; zkServer-initialize.sh --config one",
                "ln -s ../lib one/data; zkBackup.sh --config one take backup",
                "ln -s ../lib one/data; zkMember.sh --config one leave",
                "echo dataLogDir=lib >>one/zoo.cfg; zkCleanup.sh --config one -n 3",
                "paddock demo --directory lib/demo status"
            })
    void rootIsRefused(String command) throws IOException {
        Outcome outcome = shell(command);
        assertThat(paddock.base().resolve("ran")).doesNotExist();
        assertThat(outcome.err()).contains("Error: root must not run this command");
        assertThat(outcome.exitCode()).isEqualTo(command.contains("octor") ? 2 : 1);
        assertThat(paddock.base().resolve("log")).isEmptyDirectory();
    }

    @Test
    void withItsOwnConfigurationRootUsesNeitherTheClassPathNorTheLogsOfTheService() throws IOException {
        assertThat(shell("zkServer.sh --config one print-cmd").out())
                .contains("/defaults ", "-Dzookeeper.log.dir=" + paddock.base() + "/log-root ")
                .doesNotContain("here/conf", "here/logs");
        assertThat(shell("zkServer-initialize.sh --config one").exitCode()).isZero();
        assertThat(shell("zkDoctor.sh one").exitCode()).isIn(0, 1);
    }

    /** {@code $0} is the installation. */
    private Outcome shell(String script) throws IOException {
        return paddock.run(
                Map.of(),
                Path.of("/bin/sh"),
                "-ec",
                "PATH=$0/bin:$PATH\n" + script,
                paddock.home().toString());
    }
}
