package io.paddock.server.command.trial;

import picocli.CommandLine.Command;

/**
 * {@code paddock trial}: groups the subcommands {@code init} and {@code report}. A trial runs Paddock as an observer of an existing
 * ZooKeeper ensemble. The usual scripts start and stop that observer.
 */
@Command(
        name = "trial",
        header = "Try Paddock as an observer of a ZooKeeper ensemble",
        footer = "See docs/start/trial.md.",
        subcommands = {TrialInit.class, TrialReportCommand.class})
public final class TrialCommand {}
