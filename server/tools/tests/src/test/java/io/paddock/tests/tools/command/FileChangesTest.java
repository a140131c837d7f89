package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.tests.tools.scripts.WithOneServer;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Machine;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands that change files, on mounted files, read-only and full disks, and ACLs. Each script has its own mount namespace. */
@Tag("long")
class FileChangesTest extends WithOneServer {

    private static final String FUNCTIONS = """
            set -eu
            exec 2>&1
            cd one
            PATH=$PADDOCK/bin:$PATH
            export ZOOCFGDIR=$PWD
            echo admin.enableServer=false >>zoo.cfg
            state() { find . -type f ! -name paddock.lock -exec cksum {} + | sort; }
            unchanged_by() { local before=$(state); if "$@"; then exit 1; fi; diff <(echo "$before") <(state); }
            bind() { mount --bind $1 $1; }
            read_only() { bind $1; mount -o remount,bind,ro $1; }
            # Moves a directory to a disk with this many free pages.
            small_disk() {
              cp -a $1 ../moved; mount -t tmpfs -o size=2m none $1; cp -a ../moved/. $1; rm -r ../moved
              cat /dev/zero >$1/filler 2>/dev/null || truncate -s -$(($2 * $(getconf PAGESIZE))) $1/filler
            }
            write_data() {
              echo preAllocSize=16 >>zoo.cfg
              zkServer.sh start; zkCli.sh -server 127.0.0.1:$PORT create /kept; zkServer.sh stop
            }
            """;

    private String members;

    @BeforeEach
    void assumeMounts() throws IOException {
        Outcome mount =
                paddock.run(Map.of(), Machine.assumeProgram("unshare"), "-rm", "mount", "-t", "tmpfs", "none", "one");
        assumeTrue(mount.exitCode() == 0, "needs a mount namespace");
        members = "server.1=127.0.0.1:" + ports() + " server.2=127.0.0.1:" + ports() + " server.3=127.0.0.1:" + ports();
    }

    @Test
    void aMountedConfigurationAndItsReconfigurationsOutliveTheContainer() throws IOException {
        String output = run("""
                echo skipACL=yes >>zoo.cfg
                mkdir 'the conf'; touch 'the conf/zoo.cfg'; mount --bind zoo.cfg 'the conf/zoo.cfg'
                ZOOCFGDIR="$PWD/the conf"
                paddock member begin --host 127.0.0.1 --ports $PORTS
                zkCli.sh -server 127.0.0.1:$PORT create /serves
                echo '# A later edit' >>zoo.cfg; chmod 600 zoo.cfg
                zkCli.sh -server 127.0.0.1:$PORT reconfig -add "${MEMBERS##* }:observer;127.0.0.1:%d"
                zkServer.sh stop
                grep 'A later edit' data/mounted-zoo.cfg.previous
                stat -c %%a data/mounted-zoo.cfg.previous | grep 600
                echo "members: $(cat "$(sed -n s/^dynamicConfigFile=//p zoo.cfg)")"
                """.formatted(FreePorts.one()));
        assertThat(output).containsPattern("members: server.1=.*\nserver.3=");
        assertThat(server.file()).content().contains("dynamicConfigFile=" + server.data());
        assertThat(server.file().resolveSibling("the conf").toFile().list()).containsExactly("zoo.cfg");
    }

    @Test
    void beginChangesAllFilesOrNone() throws IOException {
        assertThat(run("""
                read_only zoo.cfg
                unchanged_by paddock member begin --host 127.0.0.1 --ports $PORTS
                mkdir conf data; cp zoo.cfg conf; echo 7 >data/myid
                small_disk conf 2
                unchanged_by paddock --config conf member begin --id 1 --host 127.0.0.1 --ports $PORTS
                """))
                .containsSubsequence(
                        "Mount it read-write", "No file was changed", "zoo.cfg: No space left", "No file was changed");
    }

    @Test
    void initChecksBeforeItDeletesAndKeepsMountsAndModes() throws IOException {
        assertThat(run("""
                echo dataLogDir=$PWD/logs >>zoo.cfg
                mkdir -p {data,logs}/version-2; touch data/version-2/snapshot.1 logs/version-2/log.1; echo 123 >data/myid
                chmod 750 data/version-2; chmod 640 data/myid
                read_only logs
                unchanged_by paddock init --force --myid=2
                umount logs; bind logs/version-2; bind data/myid
                paddock init --force --myid=2
                stat -c '%a %n' data/version-2 data/myid
                """)).containsSubsequence("No file was changed", "750 data/version-2", "640 data/myid");
        assertThat(server.data().resolve("myid")).content().isEqualTo("2\n");
        assertThat(server.data().resolve("version-2")).isEmptyDirectory();
    }

    @Test
    void initReplacesALinkToTheIdOfAnotherServer() throws IOException {
        assertThat(run("""
                mkdir data; echo 1 >other; ln -s ../other data/myid
                paddock init --force --myid=2
                echo ids: $(cat other data/myid)
                """)).contains("ids: 1 2");
    }

    @Test
    void recoverRefusesAConfigurationThatIsPartOfTheImage() throws IOException {
        String output = run("""
                mkdir ../layers; mount -t tmpfs none ../layers; mkdir ../layers/{image,upper,work} conf
                mount -t overlay -o lowerdir=../layers/image,upperdir=../layers/upper,workdir=../layers/work overlay conf ||
                  { echo no overlay; exit; }
                write_data
                echo 1 >data/myid; printf '%s\\n' initLimit=5 syncLimit=2 $MEMBERS >>zoo.cfg; cp zoo.cfg conf
                export PADDOCK_CONTAINER=true
                unchanged_by paddock recover --voters 1 --apply --config conf
                mount --bind zoo.cfg conf/zoo.cfg
                paddock recover --voters 1 --apply --config conf
                """);
        assumeTrue(!output.contains("no overlay"), "needs an overlay file system in a user namespace");
        assertThat(output).containsSubsequence("ends with this container", "Mount a copy", "Done");
        assertThat(server.file()).content().contains(":observer");
    }

    @Test
    void aFailedRestoreReportsTheStateOfTheFilesAndARestoreKeepsTheFileAcl() throws IOException {
        assumeAcls();
        assertThat(run("""
                write_data
                paddock backup take ../backups
                bind data/version-2/log.1
                unchanged_by paddock backup restore ../backups
                umount data/version-2/log.1; small_disk data 0
                unchanged_by paddock backup restore ../backups
                umount data; setfacl -m u:0:r,g::-,o::- data/version-2/*
                echo 0 >data/version-2/currentEpoch; chmod 664 data/version-2/currentEpoch
                paddock backup restore ../backups
                diff <(getfacl -c data/version-2/snapshot.*) <(getfacl -c data/version-2/before-restore-1/snapshot.0)
                chmod 644 data/version-2/snapshot.*
                paddock backup restore ../backups
                stat -c %a data/version-2/snapshot.* | grep 640
                """))
                .containsSubsequence(
                        "mount point",
                        "No file was changed",
                        "No space left",
                        "still has its previous data",
                        "Restored");
    }

    @Test
    void recoverTouchesNoDataUnlessTheServerWillGetTheNewMembers() throws IOException {
        assumeAcls();
        String output = run("""
                write_data
                echo 1 >data/myid; printf '%s\\n' initLimit=5 syncLimit=2 $MEMBERS >>zoo.cfg
                recover='paddock recover --voters 1 --apply'
                temporary_container() {
                  ZOO_CONF_DIR=$(mktemp -d -p ..) TMPDIR=.. ZOO_DATA_DIR=$PWD/data ZOO_DATA_LOG_DIR=$PWD/data ZOO_LOG_DIR=../logs \\
                    ZOO_CFG_EXTRA=clientPort=$PORT "$PADDOCK/deploy/container/entrypoint.sh" "$@"
                }
                ZOO_SERVERS=$MEMBERS unchanged_by temporary_container $recover >../advice 2>&1
                read_only zoo.cfg
                unchanged_by $recover
                umount zoo.cfg; mkdir conf; cp zoo.cfg conf; small_disk conf 1
                unchanged_by $recover --config conf
                yes '#' | head -c $(($(getconf PAGESIZE) * 2 - $(wc -c <zoo.cfg))) >>conf/zoo.cfg; bind conf/zoo.cfg
                unchanged_by $recover --config conf
                eval "$(grep -o 'ZOO_SERVERS=.*' ../advice) temporary_container $recover"
                bind zoo.cfg; setfacl -m u:0:r,g::- zoo.cfg data/version-2/*Epoch
                getfacl zoo.cfg data/version-2/*Epoch >../acls
                $recover
                diff ../acls <(getfacl zoo.cfg data/version-2/*Epoch)
                """);
        assertThat(output)
                .containsSubsequence(
                        "No file was changed",
                        "set these lines",
                        "No space left",
                        "No file was changed",
                        "Done",
                        "Done");
        assertThat(server.file()).content().contains(":observer", "standaloneEnabled=false");
    }

    @Test
    void aPurgeAndABackupReportFilesThatTheyCouldNotRemove() throws IOException {
        assertThat(run("""
                write_data
                paddock backup take backups
                old=$(echo backups/2*); read_only $old/version-2
                if paddock backup take backups --full --keep 1; then exit 1; fi
                paddock backup verify backups | grep "$old is whole"
                paddock backup restore backups; cp data/version-2/before-restore-1/snapshot.0 data/version-2
                read_only data
                paddock purge --keep-one
                unchanged_by zkTxnLogToolkit.sh -r -y data/version-2/before-restore-1/log.1
                """))
                .containsSubsequence(
                        "The new backup is complete",
                        "Some old files remain",
                        "Read-only file system",
                        "The original is unchanged");
    }

    private void assumeAcls() throws IOException {
        Path file = Files.createFile(paddock.base().resolve("acl"));
        Outcome outcome = paddock.run(Map.of(), Machine.assumeProgram("setfacl"), "-m", "u:0:r", file.toString());
        assumeTrue(outcome.exitCode() == 0, "needs a file system with POSIX ACLs");
    }

    private static String ports() throws IOException {
        return FreePorts.one() + ":" + FreePorts.one();
    }

    private String run(String script) throws IOException {
        Map<String, String> variables = Map.of(
                "PADDOCK", paddock.home().toString(), "PORT", "" + server.port(), "PORTS", ports(), "MEMBERS", members);
        Outcome outcome = paddock.run(variables, Path.of("unshare"), "-rm", "bash", "-c", FUNCTIONS + script);
        assertThat(outcome.exitCode()).as(outcome.out()).isZero();
        return outcome.out();
    }
}
