package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.zab.peer.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipStoreTest {

    private final List<Runnable> logThread = new ArrayList<>();
    private Path file;
    private MembershipStore memory;
    private Ensemble next;

    @BeforeEach
    void configure(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        file = Files.writeString(directory.resolve("zoo.cfg"), """
                reconfigEnabled=true
                initLimit=10
                syncLimit=5
                server.1=127.0.0.1:1:2;3
                server.2=127.0.0.1:4:5;6
                dataDir=""" + directory);
        memory = new MembershipStore(read(file));
        Ensemble first = memory.current().withVersion(5);
        memory.remember(Configuration.changeable(first, first, new MemberRules(1, false)), false, logThread::add);
        next = memory.current().withVersion(7);
    }

    @Test
    void aServerThatServesLeavesTheFileOfProposedMembersToTheLogThread() throws IOException {
        memory.remember(
                Configuration.changeable(memory.current(), next, new MemberRules(1, false)), true, logThread::add);
        assertThat(file.resolveSibling("zoo.cfg.dynamic.next")).doesNotExist();

        logThread.forEach(Runnable::run);
        assertThat(read(file).proposed()).isEqualTo(next);
    }

    @Test
    void aServerThatSynchronizesWritesProposedMembersAtOnce() throws IOException {
        memory.remember(
                Configuration.changeable(memory.current(), next, new MemberRules(1, false)), false, logThread::add);
        assertThat(read(file).proposed()).isEqualTo(next);
    }

    @Test
    void aLateLogThreadDoesNotWriteAProposalAfterItsActivation() throws IOException {
        memory.remember(
                Configuration.changeable(memory.current(), next, new MemberRules(1, false)), true, logThread::add);
        memory.remember(Configuration.changeable(next, next, new MemberRules(1, false)), true, logThread::add);
        logThread.forEach(Runnable::run);

        assertThat(file.resolveSibling("zoo.cfg.dynamic.next")).doesNotExist();
        assertThat(read(file).ensemble()).isEqualTo(next);
    }

    private static EnsembleConfig read(Path file) {
        ConfigResult result = ServerConfigReader.read(file, new Properties());
        assertThat(result).as("%s", result.problems()).isInstanceOf(ConfigResult.Accepted.class);
        return ((ConfigResult.Accepted) result).config().ensemble();
    }
}
