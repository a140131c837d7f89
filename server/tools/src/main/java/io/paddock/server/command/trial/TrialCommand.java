package io.paddock.server.command.trial;

import picocli.CommandLine.Command;

/** Groups the two steps of a trial. The ordinary scripts start and stop its server. */
@Command(
        name = "trial",
        header = "Try Paddock as an observer of a ZooKeeper ensemble",
        footer = "See docs/start/trial.md.",
        subcommands = {TrialInit.class, TrialReportCommand.class})
public final class TrialCommand {}
