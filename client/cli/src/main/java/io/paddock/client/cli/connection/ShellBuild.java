package io.paddock.client.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version that the shell reports, in ZooKeeper's form.
 *
 * @param revision the same for all Paddock shells and servers, so it also identifies a Paddock server
 */
public record ShellBuild(String release, String revision, String built) {

    public static ShellBuild read() {
        Properties build = new Properties();
        try (InputStream file =
                ShellBuild.class.getResourceAsStream("/io/paddock/client/cli/shell/version.properties")) {
            build.load(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("version.properties of this jar cannot be read", unreadable);
        }
        return new ShellBuild(build.getProperty("release"), build.getProperty("revision"), build.getProperty("built"));
    }
}
